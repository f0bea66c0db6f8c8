"""Where a case stands in the procedure, and which measure would follow."""

from collections.abc import Sequence

from sqlalchemy import or_, select
from sqlalchemy.orm import joinedload

from govern.conduct.models import Case, Charge
from govern.conduct.queries.days import days_of, get_by_laws
from govern.conduct.queries.people import list_bench
from govern.conduct.queries.submissions import last_word_of, list_written
from govern.conduct.rules.last_word import are_submissions_closed
from govern.conduct.rules.procedure import Position
from govern.conduct.rules.rulings import REMEMBERED_MONTHS, propose_rung
from govern.conduct.rules.terms import ABOUT_REPORTS, BENCHES, PARTIES, Reach, Rung, Side, Source, read_sides
from govern.extensions import db
from govern.people.members.queries.membership import get_restriction, list_changes, list_statuses
from govern.people.members.rules.status import GONE
from govern.services.cluster.queries import today_here
from govern.tariffs.years import add_months


def position_of(case: Case) -> Position:
    """Collect from a stored case the facts that the pure rules of the procedure decide on."""
    rulings = case.told_rulings
    last_word = last_word_of(case)
    days = days_of(case)
    untold = case.list_untold()
    return Position(
        state=case.state,
        source=case.source,
        today=today_here(),
        due_on=days.due_on,
        appeal_by=days.appeal_by,
        preview_by=days.preview_by,
        outcome=case.outcome,
        says={Side.MEMBER: case.member_says, Side.COMPLAINANT: case.complainant_says},
        rung=case.rung,
        round=case.round,
        seated=len(list_bench(case, BENCHES.get(case.state))),
        report=case.newest_report.report,
        exclusion=case.exclusion,
        answered=case.answered,
        drafted=case.draft is not None,
        # An appeal panel has ruled, so no further appeal is possible.
        heard=bool(rulings) and rulings[-1].side is Side.APPEAL,
        # A final ruling asks the member for an undertaking, which could be broken.
        undertaken=bool(case.rung) and any(ruling.remedy and ruling.final_on for ruling in rulings),
        proved=case.proved,
        name_hidden=bool(case.name) and not case.name_shown,
        moot=is_moot(case),
        paused=case.paused_on is not None,
        awaited=read_sides(case.awaited),
        silent=read_sides(case.silent),
        last_word=(last_word.owed or last_word.running) and not case.awaited,
        submissions_closed=are_submissions_closed([entry.step for entry in case.entries]),
        has_link=case.token is not None,
        held=any(entry.held for entry in case.entries),
        forgotten=case.forgotten_on is not None,
        noticed=any(reported.notice_on for reported in case.reports),
        reported_before=any(reported.is_public or reported.publish_by for reported in case.reports[:-1]),
        withdrawn=any(reported.is_withdrawn for reported in case.reports),
        approver=find_approver(case),
        erased=case.erased_on is not None,
        admitted=case.told,
        untold=frozenset(notice.side for notice in untold),
        unreached=frozenset(notice.side for notice in untold if notice.reach is Reach.UNREACHED),
        by_post=frozenset(filter(case.can_post_to, PARTIES)),
        days_wait=case.days_wait,
        has_letters=bool(case.entered_letters),
        written=list_written(case),
    )


def find_approver(case: Case) -> Side | None:
    """Return the side from which a second person must answer the secretariat's request, if there is one."""
    if case.asked_step is None:
        return None
    # Only those who made a measure public can let it stay unpublished, as long as one of them is in office.
    if case.asked_step in ABOUT_REPORTS and case.told_rulings:
        bench = case.told_rulings[-1].side
        if list_bench(case, bench):
            return bench
    return Side.OFFICE


def is_moot(case: Case) -> bool:
    """Return whether nothing is left to decide: the member has left, or the sanction was lifted or replaced."""
    # An appeal is against a suspended vote or a change of status. Any other case is a complaint.
    if case.restriction_id is not None:
        return get_restriction(case.restriction_id).lifted_on is not None
    if case.status_change_id is not None:
        return list_changes(case.member_id)[0].id != case.status_change_id
    party_id = case.successor_id or case.member_id
    return list_statuses([party_id], today_here())[party_id] in GONE


def find_earlier(case: Case, charges: Sequence[Charge] = ()) -> Case | None:
    """Return the member's gravest other breach, in the last two years, of one of these clauses or of the case's."""
    own = or_(Case.member_id == case.member_id, Case.successor_id == case.member_id)
    lately = Case.final_on > add_months(today_here(), -REMEMBERED_MONTHS)
    others = select(Case).where(own, Case.id != case.id, Case.rung > 0, lately)
    others = others.options(joinedload(Case.further_clauses)).order_by(Case.rung.desc(), Case.id.desc())
    for other in db.session.scalars(others).unique().all():
        if list_repeated(other, charges or case.charges):
            return other
    return None


def list_repeated(earlier: Case, charges: Sequence[Charge]) -> list[Charge]:
    """Return those of the clauses that were broken in the earlier case."""
    broken = earlier.list_broken()
    return [charge for charge in charges if any(_is_same(charge, other) for other in broken)]


def _is_same(one: Charge, other: Charge) -> bool:
    """Return whether two clauses are of one standard, and have the same words or the same number."""
    return one.standard_id == other.standard_id and (one.question == other.question or one.clause == other.clause)


def proposed_rung(case: Case, broken: Sequence[Charge] = ()) -> Rung:
    """Return the measure (a rung of the ladder of sanctions) that Govern proposes to the panel if it finds a breach.

    It rises with the member's earlier breach of one of the ``broken`` clauses, by default of any of the case.
    """
    highest = get_by_laws().highest_rung
    # The case is back for a broken undertaking, so its own measure counts as the earlier breach.
    if case.round:
        return propose_rung(case.rung, self_reported=False, highest=highest)
    earlier = find_earlier(case, broken)
    return propose_rung(earlier.rung if earlier else None, self_reported=case.source is Source.SELF, highest=highest)
