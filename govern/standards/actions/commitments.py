"""Answer clauses, and count what waits for answers."""

from collections.abc import Sequence
from datetime import date
from itertools import groupby

from sqlalchemy import delete

from govern.database import upsert_into
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.standards.models import Answer, Waiting
from govern.standards.queries.commitments import Line, Party, find_party, open_book
from govern.standards.queries.questions import Question
from govern.standards.rules.commitments import Choice, check_answer


def answer_clauses(  # noqa: PLR0913 - the parts of an answer
    actor: Actor,
    member_id: int,
    questions: Sequence[Question],
    choice: Choice = Choice.KEPT,
    *,
    until: date | None = None,
    reason: str = "",
) -> list[Answer]:
    """Give one answer to each of ``questions``; earlier answers stay."""
    check_answer(choice, until, reason, today_here())
    said = {
        "choice": choice,
        "until": until if choice is Choice.EXCEPTION else None,
        "reason": "" if choice is Choice.KEPT else reason.strip(),
    }
    given = {"member_id": member_id, "given_at": clock.now(), "given_by": actor.signature}
    answers = [
        Answer(standard_id=each.held.standard.id, code=each.clause.code, words_hash=each.key, **said, **given)
        for each in questions
    ]
    db.session.add_all(answers)
    db.session.flush()
    for each, answer in zip(questions, answers, strict=True):
        told = {"member": member_id, "standard": each.held.standard.code, "clause": answer.code, "words": each.key}
        record(actor, "commitment.given", "commitment", answer.id, after=told | said)
    return answers


def recount(member_id: int) -> None:
    """Count again what waits for a member that has answered, or whose request was decided."""
    member = find_party(member_id)
    count_waiting(member, open_book(today_here(), member_id).lines_of(member))


def count_waiting(member: Party, lines: Sequence[Line]) -> None:
    """Note how many of the member's clauses wait for its answer."""
    db.session.execute(delete(Waiting).where(Waiting.member_id == member.id))
    for standard_id, waiting in groupby((line for line in lines if line.waits), key=lambda line: line.address[0]):
        days = [line.due_on(member.joined_on) for line in waiting]
        values = {"due_on": min(days), "clauses": len(days)}
        # Two people of one member may answer at the same time.
        added = upsert_into(Waiting).values(member_id=member.id, standard_id=standard_id, **values)
        db.session.execute(added.on_conflict_do_update(index_elements=["member_id", "standard_id"], set_=values))
