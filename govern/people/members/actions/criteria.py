"""Add and retire the criteria by which applications are measured."""

from sqlalchemy import func, select

from govern.database import find_referred
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.actions.editing import change_and_record
from govern.people.members.models import Category, Criterion
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def add_criterion(actor: Actor, *, question: str, evidence: str = "", category: Category | None = None) -> None:
    """Add a question that every applicant, or every applicant of ``category``, must answer with evidence."""
    if not question.strip():
        raise RuleBrokenError(_("Enter the question as the applicant will see it."))
    position = db.session.scalars(select(func.count()).select_from(Criterion)).one() + 1
    criterion = Criterion(position=position, question=question.strip(), evidence=evidence.strip())
    category_code = None
    if category is not None:
        criterion.category_id = category.id
        category_code = category.code
    db.session.add(criterion)
    db.session.flush()
    after = {"question": criterion.question, "evidence": criterion.evidence, "category": category_code}
    record(actor, "criterion.added", "criterion", criterion.id, after=after)


def change_criterion(actor: Actor, criterion: Criterion, *, question: str, evidence: str) -> None:
    """Reword a question; RuleBrokenError once it was answered, because the answer would then be to another one."""
    if find_referred(Criterion, [criterion.id]):
        raise RuleBrokenError(
            _(
                "You cannot edit this question because an applicant has already answered it. "
                "Remove it and add a new one."
            )
        )
    change_and_record(actor, "criterion.changed", criterion, {"question": question, "evidence": evidence})


def retire_criterion(actor: Actor, criterion: Criterion) -> None:
    """Stop asking a question. Applications that answered it keep their answers."""
    if criterion.retired_on is not None:
        raise RuleBrokenError(_("This criterion has already been removed."))
    criterion.retired_on = today_here()
    db.session.flush()
    record(actor, "criterion.retired", "criterion", criterion.id, before={"question": criterion.question})
