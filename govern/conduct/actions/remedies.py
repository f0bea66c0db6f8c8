"""After the ruling: the appeal, what becomes final and takes effect, and the undertaking."""

from govern.conduct.actions.keeping import CLOCK, Doing, add_entry, close, enter, say
from govern.conduct.models import Case, Ruling
from govern.conduct.queries.cases import is_moot, position_of
from govern.conduct.rules.procedure import Circle, Exclusion, Outcome, Report, Rung, Side, Source, Stance, State, Step
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.status import lift_restriction, move_member, restrict_vote
from govern.people.members.queries.membership import get_restriction, list_changes
from govern.people.members.rules import MemberStatus
from govern.people.members.rules import last_day as last_of_months
from govern.services.cluster.queries import today_here


def go_on(doing: Doing) -> None:
    """Go on without whoever has let the day pass."""
    case = doing.case
    if case.state is State.RULED:
        make_final(case)
    else:
        enter(case, State.ANSWER if case.state is State.TALKS else State.PANEL)


def accept(doing: Doing) -> None:
    """It is final before its day once nobody is left who could appeal."""
    say(doing.case, doing.hand.side, Stance.ACCEPTS)
    if not position_of(doing.case).without(Stance.ACCEPTS):
        make_final(doing.case)


def appeal(doing: Doing, *, party: str = "") -> None:
    """``party``: whose letter the office enters. What has taken effect stays until the appeal is decided."""
    if doing.case.state is not State.APPEAL:
        enter(doing.case, State.APPEAL)
    say(doing.case, Side(party) if party else doing.hand.side, Stance.APPEALS)


def drop_appeal(doing: Doing) -> None:
    """Without any appeal the ruling stands, and the other party keeps its days."""
    case = doing.case
    say(case, doing.hand.side, None)
    if Stance.APPEALS in {case.member_says, case.complainant_says}:
        return
    enter(case, State.RULED)
    case.due_on = case.appeal_by
    if position_of(case).is_late:
        make_final(case)
    else:
        accept(doing)


def make_final(case: Case) -> None:
    """Let the last ruling take effect, once; nothing outside the case learns more of it than its number."""
    add_entry(case, CLOCK, Step.FINAL)
    if case.source is Source.SANCTION:
        _decide_sanction(case)
        return
    ruling = case.told_rulings[-1]
    if ruling.final_on is None:
        _take_effect(case, ruling)
    if ruling.remedy_by is None or ruling.kept_on is not None:
        close(case, Outcome.BREACH if case.rung else Outcome.NO_BREACH)
        return
    enter(case, State.REMEDY)
    if ruling.remedy_by > today_here():
        case.due_on = ruling.remedy_by


def _take_effect(case: Case, ruling: Ruling) -> None:
    today = ruling.final_on = today_here()
    appealed = next((each for each in case.told_rulings[:-1] if each.round == ruling.round), None)
    if appealed is not None and appealed.restriction_id is not None:
        if (appealed.rung, appealed.months) == (ruling.rung, ruling.months):
            ruling.restriction_id = appealed.restriction_id
        else:
            _lift(case, appealed.restriction_id)
    if ruling.rung == Rung.SUSPENSION and ruling.restriction_id is None and not is_moot(case):
        last, number = last_of_months(today, ruling.months or 1), case.number
        made = restrict_vote(SYSTEM, case.member, valid_from=today, valid_to=last, reason=number, document=number)
        ruling.restriction_id = made.id
    rung = max({each.round: each.rung for each in case.told_rulings if each.final_on}.values())
    if rung != case.rung:  # what was reported is true no longer
        case.report, case.published_on, case.exclusion = Report.NONE, None, Exclusion.NONE
    case.rung, case.final_on = rung, today


def _decide_sanction(case: Case) -> None:
    """An exclusion that is overturned never was: the member keeps its people and its seats."""
    told = case.told_rulings
    if not told and is_moot(case):
        close(case, Outcome.ENDED)
        return
    overturned = bool(told) and told[-1].rung == Rung.NONE
    for ruling in told:
        ruling.final_on = today_here()
    if overturned and case.restriction_id is not None:
        _lift(case, case.restriction_id)
    elif overturned and not is_moot(case):
        change = list_changes(case.member_id)[0]
        on = change.valid_from if change.status is MemberStatus.EXCLUDED else max(change.valid_from, today_here())
        move_member(SYSTEM, case.member, MemberStatus.ACTIVE, on=on, reason=case.number, document=case.number)
    close(case, Outcome.OVERTURNED if overturned else Outcome.STANDS)


def _lift(case: Case, restriction_id: int) -> None:
    restriction = get_restriction(restriction_id)
    if restriction.lifted_on is None:
        lift_restriction(SYSTEM, restriction, on=max(restriction.valid_from, today_here()), reason=case.number)


def prove(doing: Doing) -> None:
    """A proof may hold secrets of the business, so the complainant does not read it."""
    doing.case.proved, doing.entry.circle = True, Circle.MEMBER


def confirm_kept(doing: Doing) -> None:
    doing.case.told_rulings[-1].kept_on = today_here()
    close(doing.case, Outcome.BREACH)


def return_proof(doing: Doing) -> None:
    doing.case.proved, doing.entry.circle = False, Circle.MEMBER


def send_back(doing: Doing) -> None:
    """The panel decides whether the undertaking was broken; the member can answer to that."""
    doing.case.round += 1
    doing.case.answered = False
    enter(doing.case, State.PANEL)
