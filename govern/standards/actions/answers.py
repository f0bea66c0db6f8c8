"""A member's answers to the clauses that bind it."""

from collections.abc import Sequence
from datetime import date
from functools import partial
from uuid import uuid4

from flask_babel import gettext as _
from sqlalchemy import delete, select

from govern.database import upsert_into
from govern.database.statements import has_rows
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.people.members.models import Member
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import enqueue
from govern.services.jobs.rules import Finish
from govern.standards.models import Answer, MemberLetter, Standard, Waiting
from govern.standards.queries.commitments import count_waiting, find_party, list_parties, list_waiting, open_book
from govern.standards.queries.letters import list_answered_in_govern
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
    letter: MemberLetter | None = None,
) -> list[Answer]:
    """Store the same answer of a member to each of these questions. Its earlier answers stay on record."""
    check_answer(choice, until, reason, today_here())
    # The member may be answering while its letter is entered.
    db.session.execute(select(Member.id).where(Member.id == member_id).with_for_update(key_share=True))
    if letter is not None:
        _check_not_answered(member_id, questions)
    # Only an exception has a last day, and "we comply" needs no reason.
    if choice is not Choice.EXCEPTION:
        until = None
    if choice is Choice.KEPT:
        reason = ""
    content: dict[str, object] = {"choice": choice, "until": until, "reason": reason.strip()}
    if letter is not None:
        content["letter_id"] = letter.id
    now = clock.now()
    answers = [
        Answer(
            member_id=member_id,
            standard_id=question.adopted.standard.id,
            code=question.clause.code,
            words_hash=question.key,
            given_at=now,
            given_by=actor.signature,
            **content,
        )
        for question in questions
    ]
    db.session.add_all(answers)
    db.session.flush()
    for question, answer in zip(questions, answers, strict=True):
        standard = question.adopted.standard
        about = {"member": member_id, "standard": standard.code, "clause": answer.code, "words": question.key}
        record(actor, "commitment.given", "commitment", answer.id, after=about | content)
    return answers


def _check_not_answered(member_id: int, questions: Sequence[Question]) -> None:
    own = list_answered_in_govern(member_id)
    for question in questions:
        if question.address in own:
            code = question.clause.code
            raise RuleBrokenError(
                _(
                    "The member has already responded to %(code)s in Govern. Only the member can change its answer.",
                    code=code,
                )
            )


def recount(*member_ids: int) -> None:
    """Store how many clauses await the answers of these members, for Home and the reminders to read."""
    if not member_ids:
        return
    book = open_book(today_here(), *member_ids)
    db.session.execute(delete(Waiting).where(Waiting.member_id.in_(member_ids)))
    for member in map(find_party, member_ids):
        for standard_id, (due_on, clauses) in count_waiting(member, book.lines_of(member)).items():
            values = {"due_on": due_on, "clauses": clauses}
            # Two people of one member may answer at the same time.
            added = upsert_into(Waiting).values(member_id=member.id, standard_id=standard_id, **values)
            db.session.execute(added.on_conflict_do_update(index_elements=["member_id", "standard_id"], set_=values))


def recount_soon() -> None:
    """Queue a count for all members, so that Home does not show yesterday's number after a change of category."""
    if has_rows(select(Standard.id)):
        enqueue(f"commitments:count:{uuid4().hex}", "standards.recount", {})


def recount_outdated(_arguments: object = None) -> Finish:
    """Find the members whose stored count is wrong, and return the function that stores it. This is a slow job."""
    today = today_here()
    members = list_parties(today)
    member_ids = [member.id for member in members]
    book = open_book(today, *member_ids)
    stored = list_waiting(member_ids)
    outdated = [member.id for member in members if count_waiting(member, book.lines_of(member)) != stored[member.id]]
    return partial(recount, *outdated)
