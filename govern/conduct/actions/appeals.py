"""Accepting or appealing a ruling, and letting it take effect."""

from datetime import date, timedelta

from govern.conduct.actions.changes import CLOCK, StepInProgress, add_entry, close_case, enter_state, set_stance
from govern.conduct.actions.hearing import ask_to_answer, begin_answer, stop_waiting
from govern.conduct.actions.notices import give_news, give_notice
from govern.conduct.actions.reports import publish_result
from govern.conduct.actions.results import follow_ruling
from govern.conduct.actions.screening import hold
from govern.conduct.models import Case, CaseEntry, Ruling
from govern.conduct.queries.days import last_day_of_undertaking
from govern.conduct.queries.position import is_moot, position_of
from govern.conduct.rules.terms import Exclusion, Occasion, Outcome, Rung, Side, Source, Stance, State, Step
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.restrictions import lift_restriction, restrict_vote
from govern.people.members.actions.status import move_member
from govern.people.members.queries.membership import get_restriction, list_changes
from govern.people.members.rules.periods import last_day as last_of_months
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import today_here


def go_on(move: StepInProgress) -> None:
    """Move a case on after a party has let its last day pass.

    A ruling that nobody appealed becomes final. Talks give way to the member's answer, and a missing answer to the
    panel.
    """
    case = move.case
    if case.state is State.RULED:
        make_final(case)
    elif case.awaited:
        stop_waiting(case)
    elif case.state is State.TALKS:
        begin_answer(move)
    else:
        enter_state(case, State.PANEL)


def accept(move: StepInProgress) -> None:
    """Record that a party accepts the ruling. It becomes final early once nobody is left who could appeal."""
    set_stance(move.case, move.author.side, Stance.ACCEPTS)
    if not position_of(move.case).without(Stance.ACCEPTS):
        make_final(move.case)


def appeal(move: StepInProgress) -> None:
    """Record an appeal. What has taken effect stays until it is decided."""
    if move.case.state is not State.APPEAL:
        enter_state(move.case, State.APPEAL)
    appellant = move.author.side
    set_stance(move.case, appellant, Stance.APPEALS)
    hold(move.case, move.entry)
    # Of an appeal that is held, the member is asked when the secretariat passes it on.
    if not move.entry.held:
        ask_to_answer(move.case, position_of(move.case).parties - {appellant})


def drop_appeal(move: StepInProgress) -> None:
    """Withdraw a party's appeal. If no other is left, the ruling applies again, and the other party keeps its days."""
    case = move.case
    set_stance(case, move.author.side, None)
    return_to_ruling(case)
    # Withdrawing counts as accepting the ruling.
    if case.state is State.RULED:
        accept(move)


def return_to_ruling(case: Case) -> None:
    """Let the ruling apply again if no appeal is left. It is final if the time to appeal is over."""
    if Stance.APPEALS in {case.member_says, case.complainant_says}:
        return
    enter_state(case, State.RULED)
    case.due_on = case.appeal_by
    if position_of(case).is_late:
        make_final(case)


def stop_suspension(case: Case, letter: CaseEntry) -> None:
    """Give the vote back, because the appeal was in time and the ruling should not have become final."""
    ruling = case.appealed
    if ruling is None or ruling.restriction_id is None:
        return
    restriction = get_restriction(ruling.restriction_id)
    today = today_here()
    is_over = restriction.valid_to is not None and restriction.valid_to < today
    if restriction.lifted_on is not None or is_over:
        return
    ruling.days_served = (ruling.days_served or 0) + (today - restriction.valid_from).days
    _lift(restriction.id, restriction.reason)
    ruling.restriction_id = None
    give_notice(case, letter, [Side.MEMBER], Occasion.NEWS)


def make_final(case: Case) -> None:
    """Let the last ruling of a case take effect, then close the case or wait for the member's undertaking."""
    entry = add_entry(case, CLOCK, Step.FINAL)
    # The case is an appeal against a sanction that was decided elsewhere, which now stands or is undone.
    if case.source is Source.SANCTION:
        _decide_sanction(case)
        return
    ruling = case.told_rulings[-1]
    # After a late appeal was withdrawn, the ruling is in effect already.
    if ruling.final_on is None:
        _take_effect(case, ruling)
    elif ruling.days_served is not None:
        _suspend_vote(case, ruling)
    await_remedy_or_close(case)
    # A ruling on an appeal is final at once, and has a notice of its own.
    if ruling.rung and ruling.side is Side.PANEL:
        give_news(case, entry)


def await_remedy_or_close(case: Case) -> None:
    remedy_by = _find_open_deadline(case)
    if remedy_by is None:
        # Rung 0 is the finding that there was no breach.
        close_case(case, Outcome.BREACH if case.rung else Outcome.NO_BREACH)
        return
    enter_state(case, State.REMEDY)
    # If the undertaking's day has passed meanwhile, the member keeps the new period that the state gives.
    if remedy_by > today_here():
        case.due_on = remedy_by


def _find_open_deadline(case: Case) -> date | None:
    """Return the day of the undertaking that the member has still to prove, if there is one."""
    ruling = case.undertaking
    today = today_here()
    remedy_by = last_day_of_undertaking(case, today)
    if remedy_by is None or ruling.kept_on is not None:
        return None
    # A later panel has found it not broken. After its day that means it was kept; before, it goes on.
    if ruling is not case.told_rulings[-1] and remedy_by < today:
        return None
    return remedy_by


def _take_effect(case: Case, ruling: Ruling) -> None:
    """Make a ruling final: bring the case's measure and reports up to date, and suspend the vote if it says so."""
    ruling.final_on = case.final_on = today_here()
    # In each round the last final ruling counts, and the case has the gravest measure of all rounds.
    rung_by_round = {final.round: final.rung for final in case.told_rulings if final.final_on}
    rung = max(rung_by_round.values())
    # Later rounds are about the undertaking, and leave the findings on the clauses as they are.
    cleared = case.cleared if ruling.round else ruling.cleared
    follow_ruling(case, ruling, rung)
    if (rung, cleared) != (case.rung, case.cleared):
        # What was proposed for the earlier measure is no longer true.
        case.exclusion = Exclusion.NONE
    case.rung = rung
    case.cleared = cleared
    if appealed := case.find_appealed(ruling):
        _carry_over(appealed, ruling)
    if case.waiting_ruling is None:
        _suspend_vote(case, ruling)


def start_measure(case: Case, ruling: Ruling) -> None:
    """Carry out what a ruling on an appeal does against the member, which has just been told of it."""
    _suspend_vote(case, ruling)
    reported = case.newest_report
    is_correction_due = reported.former_rung is not None and reported.publish_by is not None
    if is_correction_due and not reported.is_public:
        publish_result(case, reported)


def _carry_over(appealed: Ruling, ruling: Ruling) -> None:
    """After a late appeal, keep what has happened under the first ruling as far as the second says the same."""
    if ruling.remedy == appealed.remedy:
        ruling.kept_on = appealed.kept_on
    if appealed.restriction_id is None:
        return
    if (appealed.rung, appealed.months) == (ruling.rung, ruling.months):
        ruling.restriction_id = appealed.restriction_id
    else:
        _lift(appealed.restriction_id, get_restriction(appealed.restriction_id).reason)


def _suspend_vote(case: Case, ruling: Ruling) -> None:
    """Suspend the vote if the ruling says so, for its months less the days that the member has served already."""
    if ruling.rung != Rung.SUSPENSION or ruling.restriction_id is not None or is_moot(case):
        return
    today = today_here()
    # A suspension always has its months, so each ``or`` only satisfies the type checker.
    until = last_of_months(today, ruling.months or 1) or today
    until -= timedelta(days=sum(each.days_served or 0 for each in case.told_rulings if each.round == ruling.round))
    if until < today:
        return
    # The register of members learns only a number, and never that of an anonymous report.
    number = case.number_of(case.newest_report)
    restriction = restrict_vote(SYSTEM, case.party, valid_from=today, valid_to=until, reason=number, document=number)
    ruling.restriction_id = restriction.id


def _decide_sanction(case: Case) -> None:
    """Close a case about a sanction that was decided elsewhere, and undo the sanction if the appeal overturned it."""
    rulings = case.told_rulings
    # Nothing was ruled, and the sanction has been lifted or replaced meanwhile.
    if not rulings and is_moot(case):
        close_case(case, Outcome.ENDED)
        return
    overturned = bool(rulings) and rulings[-1].rung == Rung.NONE
    for ruling in rulings:
        ruling.final_on = today_here()
    # The sanction was either a suspended vote, or a change of status, which is then the member's latest.
    if overturned and case.restriction_id is not None:
        _lift(case.restriction_id, case.number)
    elif overturned and not is_moot(case):
        change = list_changes(case.member_id)[0]
        if change.status is MemberStatus.EXCLUDED:
            # An overturned exclusion never was, so the member keeps its people and its seats.
            on = change.valid_from
        else:
            on = max(change.valid_from, today_here())
        move_member(SYSTEM, case.member, MemberStatus.ACTIVE, on=on, reason=case.number, document=case.number)
    close_case(case, Outcome.OVERTURNED if overturned else Outcome.STANDS)


def _lift(restriction_id: int, number: str) -> None:
    restriction = get_restriction(restriction_id)
    if restriction.lifted_on is None:
        lift_restriction(SYSTEM, restriction, on=max(restriction.valid_from, today_here()), reason=number)
