"""Answer clauses, and count what waits for answers. Actions flush and never commit."""

from collections.abc import Collection
from datetime import date

from sqlalchemy import delete, select

from govern.database import upsert_into
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import member_card
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.standards.models import Answer, Waiting
from govern.standards.queries.commitments import Book, Line
from govern.standards.rules.commitments import Choice, check_answer


def answer_clause(  # noqa: PLR0913 - the parts of an answer
    actor: Actor, member_id: int, line: Line, choice: Choice, *, words_hash: str, until: date | None, reason: str
) -> Answer:
    """Say what the member does with a clause; earlier answers stay. ``words_hash``: of the words that were read."""
    check_answer(choice, until, reason, today_here())
    if words_hash != line.clause.hash:
        raise RuleBrokenError(_("The text of %(code)s has changed. Read it again.", code=line.clause.code))
    answer = Answer(
        member_id=member_id,
        standard_id=line.held.standard.id,
        code=line.clause.code,
        words_hash=words_hash,
        choice=choice,
        until=until if choice is Choice.EXCEPTION else None,
        reason="" if choice is Choice.KEPT else reason.strip(),
        given_at=clock.now(),
        given_by=actor.signature,
    )
    db.session.add(answer)
    db.session.flush()
    told = {"member": member_id, "standard": line.held.standard.code, "clause": answer.code, "words": words_hash}
    told |= {"choice": choice.value, "until": answer.until, "reason": answer.reason}
    record(actor, "commitment.given", "commitment", answer.id, after=told)
    return answer


def count_waiting(book: Book, members: Collection[int]) -> None:
    """Note for each of these members how many clauses wait for its answer."""
    db.session.execute(delete(Waiting).where(Waiting.member_id.in_(members)))
    for member in db.session.execute(select(member_card).where(member_card.c.id.in_(members))):
        found: dict[int, list[Line]] = {}
        for line in book.lines_of(member.id, member.category_code):
            if line.waits:
                found.setdefault(line.held.standard.id, []).append(line)
        for standard_id, lines in found.items():
            due_on = min(line.due_on(member.joined_on) for line in lines)
            # Two people of one member may answer at the same time.
            values = {"due_on": due_on, "clauses": len(lines)}
            added = upsert_into(Waiting).values(member_id=member.id, standard_id=standard_id, **values)
            db.session.execute(added.on_conflict_do_update(index_elements=["member_id", "standard_id"], set_=values))
