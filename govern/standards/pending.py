"""To-do items about standards: what a member has to answer or prove, and what others have to check."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Date, Select, bindparam, case, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor, Capacity
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems
from govern.people.members.models import Member
from govern.standards.models import Answer, Evidence, Gap, Instrument, SourceChange, Standard, Waiting
from govern.standards.queries.checkers import unchecked_evidence, unchecked_requests
from govern.standards.queries.evidence import in_effect
from govern.standards.queries.laws import NAME, UNSETTLED, binds
from govern.standards.rules.commitments import Verdict
from govern.tasks.rules import answers_for

CLAUSES = PendingKind(name="commitments", menu_entry="standards", icon="badge-check", action=_("Answer"))
CHECKS = PendingKind(name="checks", menu_entry="standards", icon="badge-check", action=_("View"))
AGREEMENT = PendingKind(
    name="agreement",
    menu_entry="standards",
    icon="handshake",
    action=_("Answer"),
    headline_for_many=lambda num: ngettext("%(num)s agreement to confirm", "%(num)s agreements to confirm", num),
)
AGREEMENT_LAPSED = PendingKind(
    name="no_partner",
    menu_entry="standards",
    icon="handshake",
    action=_("See why"),
    headline_for_many=lambda num: ngettext(
        "%(num)s of your agreements does not currently count as evidence",
        "%(num)s of your agreements do not currently count as evidence",
        num,
    ),
)
GAP = PendingKind(
    name="gap",
    menu_entry="standards",
    icon="handshake",
    action=_("View"),
    headline_for_many=lambda num: ngettext(
        "%(num)s agreement is missing or about to end", "%(num)s agreements are missing or about to end", num
    ),
)
EVIDENCE_RETURNED = PendingKind(
    name="returned",
    menu_entry="standards",
    icon="undo-2",
    action=_("See why"),
    headline_for_many=lambda num: ngettext(
        "%(num)s piece of evidence has been returned to you",
        "%(num)s pieces of evidence have been returned to you",
        num,
    ),
)
LAW_CHANGES = PendingKind(
    name="law",
    menu_entry="standards",
    icon="scale",
    action=_("View"),
    headline_for_many=lambda num: ngettext(
        "%(num)s change to the laws cited in our standards", "%(num)s changes to the laws cited in our standards", num
    ),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    member_id = answers_for(actor).member_id
    if member_id is not None:
        yield from _clauses_to_answer(member_id)
        yield from _agreements(member_id, today)
        yield from _returned_evidence(member_id, today)
        yield from _changing_laws(member_id, today)
    if actor.is_staff or actor.capacity is Capacity.SEAT:
        yield from _answers_to_check(actor, today)


def _clauses_to_answer(member_id: int) -> Iterator[PendingItem]:
    [(count, first_due_on)] = fetch_rows(_count_clauses(), member_id=member_id)
    if not count:
        return
    yield PendingItem(
        CLAUSES,
        headline=ngettext(
            "Respond to %(num)s clause in our standards", "Respond to %(num)s clauses in our standards", count
        ),
        link=link_to("standards.commitments", member_id=member_id),
        due_on=first_due_on,
        count=count,
    )


@build_once
def _count_clauses() -> Select[*tuple[Any, ...]]:
    first_due_on = func.min(Waiting.due_on, type_=Date)
    return select(func.sum(Waiting.clauses), first_due_on).where(Waiting.member_id == bindparam("member_id"))


def _agreements(member_id: int, today: date) -> Iterator[PendingItem]:
    for agreement in fetch_rows(select_agreements(today), member_id=member_id):
        link = link_to("standards.evidence", evidence_id=agreement.id)
        # One side hands an agreement in. It counts only once the other side, the partner, confirms it.
        if agreement.partner_id == member_id and agreement.confirmed_at is None:
            headline = _("Confirm an agreement with %(name)s", name=agreement.other_side)
            yield PendingItem(AGREEMENT, headline, link, detail=agreement.title)
        if agreement.lapse_told_to == member_id:
            headline = _("Your agreement with %(name)s does not currently count as evidence", name=agreement.other_side)
            yield PendingItem(AGREEMENT_LAPSED, headline, link, detail=agreement.title)


@build_once
def select_agreements(day: date) -> Select[*tuple[Any, ...]]:
    """Select the agreements of the member ``member_id`` on ``day``, each with the name of the other side."""
    handed_it_in = Evidence.member_id == bindparam("member_id")
    is_partner = Evidence.partner_id == bindparam("member_id")
    other_side_id = case((handed_it_in, Evidence.partner_id), else_=Evidence.member_id)
    return (
        select(
            Evidence.id,
            Evidence.title,
            Evidence.partner_id,
            Evidence.confirmed_at,
            Evidence.lapse_told_to,
            Member.name.label("other_side"),
        )
        .join_from(Evidence, Member, Member.id == other_side_id)
        .where(or_(handed_it_in, is_partner), in_effect(day), Evidence.original_id.is_(None))
        .order_by(Evidence.id)
    )


def _list_gaps(actor: Actor, today: date) -> Iterator[PendingItem]:
    """List a member's own gaps or, for the secretariat, those of all members."""
    for gap in fetch_rows(_select_gaps(of_all=actor.is_staff), member_id=actor.member_id):
        last_day = gap.since - timedelta(days=1) if gap.since > today else None
        if actor.is_staff and last_day:
            headline = _("%(name)s: the agreement for clause %(code)s is about to end", name=gap.name, code=gap.code)
        elif actor.is_staff and gap.awaits_confirmation:
            headline = _(
                "%(name)s: the agreement for clause %(code)s has not been confirmed", name=gap.name, code=gap.code
            )
        elif actor.is_staff:
            headline = _("%(name)s needs an agreement for clause %(code)s", name=gap.name, code=gap.code)
        elif last_day:
            headline = _("Your agreement for clause %(code)s is about to end", code=gap.code)
        elif gap.awaits_confirmation:
            headline = _("Your agreement for clause %(code)s has not been confirmed", code=gap.code)
        else:
            headline = _("You need an agreement for clause %(code)s", code=gap.code)
        link = link_to("standards.commitment", member_id=gap.member_id, standard_id=gap.standard_id, code=gap.code)
        yield PendingItem(GAP, headline, link, detail=gap.title, due_on=last_day)


@build_once
def _select_gaps(*, of_all: bool) -> Select[*tuple[Any, ...]]:
    statement = (
        select(
            Gap.member_id, Gap.standard_id, Gap.code, Gap.since, Gap.awaits_confirmation, Member.name, Standard.title
        )
        .join_from(Gap, Member)
        .join_from(Gap, Standard)
        .order_by(Member.code, Gap.standard_id, Gap.code)
    )
    if of_all:
        return statement
    return statement.where(Gap.member_id == bindparam("member_id"))


def _closes_gaps(actor: Actor) -> bool:
    return actor.is_staff or answers_for(actor).member_id is not None


GAPS = RareItems(_closes_gaps, exists(Gap.member_id), _list_gaps)


def _returned_evidence(member_id: int, today: date) -> Iterator[PendingItem]:
    for evidence in fetch_rows(_select_returned(today), member_id=member_id):
        headline = _("Evidence returned: %(title)s", title=evidence.title)
        yield PendingItem(EVIDENCE_RETURNED, headline, link_to("standards.evidence", evidence_id=evidence.id))


@build_once
def _select_returned(today: date) -> Select[*tuple[Any, ...]]:
    """Select the evidence that was sent back, until the member ends it or hands in something else."""
    later = aliased(Evidence)
    was_followed = exists().where(
        later.member_id == Evidence.member_id, later.added_at > Evidence.checked_at, later.original_id.is_(None)
    )
    return (
        select(Evidence.id, Evidence.title)
        .where(
            Evidence.member_id == bindparam("member_id"),
            Evidence.verdict == Verdict.RETURNED,
            in_effect(today),
            ~was_followed,
        )
        .order_by(Evidence.id)
    )


def _changing_laws(member_id: int, today: date) -> Iterator[PendingItem]:
    for change in fetch_rows(_select_changing_laws(member_id, today)):
        yield PendingItem(
            LAW_CHANGES,
            headline=_("A law cited in our standards is changing: %(name)s", name=change.name),
            link=link_to("standards.laws"),
            detail=change.note,
            due_on=change.from_on,
        )


@build_once
def _select_changing_laws(member_id: int, _today: date) -> Select[*tuple[Any, ...]]:
    return (
        select(NAME.label("name"), SourceChange.note, SourceChange.from_on)
        .join_from(SourceChange, Instrument)
        .where(UNSETTLED, binds(member_id))
        .order_by(SourceChange.id)
    )


def _answers_to_check(actor: Actor, today: date) -> Iterator[PendingItem]:
    [(count,)] = fetch_rows(_count_unchecked(actor, today))
    if count:
        headline = ngettext(
            "%(num)s answer from a member needs checking", "%(num)s answers from members need checking", count
        )
        yield PendingItem(CHECKS, headline, link_to("standards.checks"), count=count)


@build_once
def _count_unchecked(actor: Actor, today: date) -> Select[int]:
    evidence = select(func.count(Evidence.id)).where(unchecked_evidence(actor, today))
    requests = select(func.count(Answer.id)).where(unchecked_requests(actor, today))
    return select(evidence.scalar_subquery() + requests.scalar_subquery())
