"""Keeping the list of the members that lack an agreement."""

from datetime import timedelta

from sqlalchemy import ColumnElement, delete, select, true

from govern.database import upsert_into
from govern.extensions import db
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.standards.models import Gap
from govern.standards.queries.network import is_or_relies_on, list_gaps
from govern.standards.queries.questions import get_catalogue


def store_gaps(*member_ids: int) -> None:
    """Store the gaps of these members and their partners or, if none is named, of all members."""
    today = today_here()
    which: ColumnElement[bool] = is_or_relies_on(member_ids) if member_ids else true()
    is_theirs = Gap.member_id.in_(select(Member.id).where(which))
    removed = db.session.execute(
        delete(Gap).where(is_theirs).returning(Gap.member_id, Gap.standard_id, Gap.code, Gap.since)
    )
    first_days = {(gap.member_id, gap.standard_id, gap.code): gap.since for gap in removed}
    rows = []
    for question, cover in list_gaps(get_catalogue(today), which):
        member_id = cover.member.id
        standard_id = question.adopted.standard.id
        code = question.clause.code
        if cover.ends_on:
            since = cover.ends_on + timedelta(days=1)
        else:
            since = min(today, first_days.get((member_id, standard_id, code), today))
        values = {"since": since, "awaits_confirmation": cover.awaits_confirmation}
        rows.append({"member_id": member_id, "standard_id": standard_id, "code": code, **values})
    if rows:
        # The daily job may be storing the same gaps.
        db.session.execute(upsert_into(Gap).on_conflict_do_nothing(), rows)
