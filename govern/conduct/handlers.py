"""What the day, the register of members and the assembly set off in cases."""

from collections.abc import Sequence
from secrets import token_hex

from sqlalchemy import select

from govern.conduct import mails
from govern.conduct.actions import CLOCK, add_entry, changing, make_final, new_case, note_turn
from govern.conduct.models import Case
from govern.conduct.queries import list_running
from govern.conduct.rules import KEPT_MONTHS, REMINDED, Exclusion, Report, Source, State, Step
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.interests.rules import Counterparty, InterestKind
from govern.people.members.models import Restriction, StatusChange
from govern.services.cluster.queries import find_cluster, today_here
from govern.tariffs.years import add_months
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.rules.lifecycle import SubjectDraft
from govern.voting.votes.rules.recusals import Tie


def follow_cases(_arguments: object = None) -> None:
    """Daily job: what nobody appealed is final, whoever is about to be late or is late hears it, old papers go."""
    if find_cluster() is None:  # not founded yet: the worker runs before that as well
        return
    today = today_here()
    for key in list_running():
        case = db.session.get_one(Case, key, with_for_update=True)
        if case.state is State.RULED and case.appeal_by is not None and case.appeal_by < today:
            with changing(case):
                make_final(case)
        waited, turn = case.waits_for.split(), note_turn(case)
        if case.due_on is not None and today > case.due_on:
            mails.tell(case, f"{case.state}:{case.due_on}:late", turn, turn)
        elif new := turn.difference(waited):  # a sitter has declared an interest, say
            mails.tell(case, f"{case.state}:{today}:turn", new, turn)
        elif case.due_on is not None and today >= case.due_on - REMINDED:
            mails.tell(case, f"{case.state}:{case.due_on}:soon", turn, turn)
    old = select(Case).where(Case.closed_on <= add_months(today, -KEPT_MONTHS), Case.erased_on.is_(None))
    for case in db.session.scalars(old).all():
        _erase(case)


def _erase(case: Case) -> None:
    """Keep member, clause, result and a published report. With the salt go all means to test the earlier hashes."""
    with changing(case):
        case.entries, case.sitters, case.rulings = [], [], []
        case.name = case.email = case.locale = ""
        case.token = case.complainant_id = None
        case.salt, case.erased_on, case.happened_on = token_hex(16), today_here(), case.received_on
        if case.report is not Report.PUBLISHED:
            case.report, case.report_text = Report.NONE, ""
    mails.forget(case)


def offer_appeal(sanction: StatusChange | Restriction) -> None:
    """Tell a member that it can appeal, and until when; a sanction of a case has had its appeal."""
    if db.session.scalar(select(Case.id).where(Case.number == sanction.reason, Case.member_id == sanction.member_id)):
        return
    against = {"restriction_id" if isinstance(sanction, Restriction) else "status_change_id": sanction.id}
    case = new_case(
        Source.SANCTION,
        State.RULED,
        member_id=sanction.member_id,
        happened_on=sanction.valid_from,
        told=True,
        **against,
    )
    with changing(case, is_new=True):
        entry = add_entry(case, CLOCK, Step.SANCTION, sanction.reason)
        case.appeal_by = entry.day = case.due_on
        entry.about = sanction.document


def _before_assembly(subjects: Sequence[SubjectDraft]) -> Sequence[Case]:
    """The cases whose exclusion a motion is about. Most motions have no such subject, and cost no statement."""
    codes = [each.code for each in subjects if each.code.startswith("C-")]
    proposed = select(Case).where(Case.number.in_(codes), Case.exclusion != Exclusion.NONE)
    return db.session.scalars(proposed).all() if codes else []


def tie_accused(subjects: Sequence[SubjectDraft]) -> list[Tie]:
    """A member does not vote on its own exclusion."""
    what = InterestKind.OTHER, Counterparty.SUBJECT, None
    cases = _before_assembly(subjects)
    return [Tie(("member", each.member_id), each.member.name, *what, each.number.lower(), "") for each in cases]


def follow_decision(decision: Decision, vote: Vote, _profile: object, subjects: Sequence[SubjectDraft]) -> None:
    for case in _before_assembly(subjects) if decision.outcome == "adopted" else ():
        with changing(case):
            case.exclusion, case.vote_id = Exclusion.ADOPTED, vote.id


def follow_annulment(_actor: Actor, decision: Decision, _reason: str) -> Sequence[str]:
    """An annulled exclusion can be proposed again."""
    for case in db.session.scalars(select(Case).where(Case.vote_id == decision.vote_id)).all():
        with changing(case):
            case.exclusion = Exclusion.NONE
    return []
