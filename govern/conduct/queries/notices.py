"""Which notices wait for their party, and what became of the emails that carry them."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, String, and_, cast, exists, or_, select

from govern.conduct.models import Case, CaseEntry, CaseNotice
from govern.conduct.rules.terms import UNTOLD, WITH_DAYS, Occasion, Reach, Side
from govern.extensions import db
from govern.services.notifications.queries import first_taken_at, is_on_its_way

_TOPIC = "case:" + cast(CaseEntry.case_id, String) + ":" + cast(CaseEntry.id, String)
_PARTY = cast(CaseNotice.side, String)
_TAKEN_AT = first_taken_at(_TOPIC, _PARTY)
_HAS_FAILED = and_(CaseNotice.reach == Reach.SENDING, ~is_on_its_way(_TOPIC, _PARTY))
_HAS_NEWS = and_(
    CaseNotice.entry_id == CaseEntry.id, CaseNotice.reach.in_(UNTOLD), or_(_TAKEN_AT.is_not(None), _HAS_FAILED)
)


class MailNews(NamedTuple):
    """An email with this notice was taken by the mail server; without ``taken_at``, none is on its way any more."""

    notice: CaseNotice
    taken_at: datetime | None


def topic_of(notice: CaseNotice) -> str:
    """Return the name under which the emails with this notice are noted. It must agree with ``_TOPIC``."""
    return f"case:{notice.entry.case_id}:{notice.entry.id}"


def list_mail_news(case: Case) -> list[MailNews]:
    """Return what the case does not yet say about the emails to its untold parties."""
    if not case.list_untold():
        return []
    statement = select(CaseNotice, _TAKEN_AT).where(_HAS_NEWS, CaseEntry.case_id == case.id).order_by(CaseNotice.id)
    return [MailNews(*row) for row in db.session.execute(statement)]


def list_with_mail_news() -> Sequence[int]:
    """Return the keys of the cases for which ``list_mail_news`` has something."""
    return db.session.scalars(select(CaseEntry.case_id).where(_HAS_NEWS).distinct().order_by(CaseEntry.case_id)).all()


def has_untold_member(case_id: Any, occasions: Collection[Occasion] = WITH_DAYS) -> ColumnElement[bool]:
    """Condition: the member has yet to be told of one of these; by default, of something that gives it days."""
    is_untold = and_(CaseNotice.side == Side.MEMBER, CaseNotice.reach.in_(UNTOLD))
    is_meant = CaseNotice.occasion.in_(sorted(occasions))
    return exists().where(CaseEntry.case_id == case_id, CaseNotice.entry_id == CaseEntry.id, is_untold, is_meant)


def list_with_untold_member(case_ids: Collection[int]) -> set[int]:
    return set(db.session.scalars(select(Case.id).where(Case.id.in_(case_ids), has_untold_member(Case.id))))
