"""What the day, the register of members and the assembly set off in cases."""

from collections.abc import Sequence
from datetime import date
from secrets import token_hex

from sqlalchemy import ColumnElement, or_, select

from govern.conduct import mails
from govern.conduct.actions.appeals import make_final
from govern.conduct.actions.changes import CLOCK, add_entry, changing, note_turn
from govern.conduct.actions.complaints import new_case
from govern.conduct.actions.last_word import follow_days
from govern.conduct.actions.notices import give_notice
from govern.conduct.actions.register import follow_register
from govern.conduct.actions.reports import end_preview, publish_result
from govern.conduct.actions.requests import forget_request
from govern.conduct.actions.telling import follow_mails, take_notice_back, write_to_unreached
from govern.conduct.models import Case, Sitter
from govern.conduct.queries.cases import has_number, list_running
from govern.conduct.queries.days import days_of
from govern.conduct.queries.reports import list_due_to_publish
from govern.conduct.rules.deadlines import KEPT_MONTHS, REMINDED
from govern.conduct.rules.terms import BENCHES, Exclusion, Occasion, Report, Side, Source, State, Step
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.accounts.models import User
from govern.people.interests.rules import Counterparty, InterestKind
from govern.people.members.models import Restriction, StatusChange
from govern.services.cluster.queries import find_cluster, today_here
from govern.tariffs.years import add_months
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.matters import MatterKind, Settlement
from govern.voting.votes.rules.recusals import Tie
from govern.voting.votes.rules.subjects import SubjectDraft


def follow_cases(_arguments: object = None) -> None:
    """Run daily: make unappealed rulings final, remind whoever is or will soon be late, and erase old cases."""
    if find_cluster() is None:  # not founded yet: the worker runs before that as well
        return
    today = today_here()
    for key in list_running():
        case = db.session.get_one(Case, key, with_for_update=True)
        follow_mails(case)
        follow_register(case)
        follow_days(case)
        appeal_by = days_of(case).appeal_by
        if case.state is State.RULED and appeal_by is not None and appeal_by < today:
            with changing(case):
                make_final(case)
        # Otherwise one person could hold back a public reprimand by doing nothing.
        for reported in list_due_to_publish(case):
            if reported.publish_by is not None and reported.publish_by < today and not case.waiting_ruling:
                with changing(case):
                    publish_result(case, reported)
        waited = case.waits_for.split()
        end_preview(case)
        write_to_unreached(case)
        _remind(case, waited, today)
    old = select(Case).where(Case.closed_on <= add_months(today, -KEPT_MONTHS), Case.erased_on.is_(None))
    for case in db.session.scalars(old).all():
        _erase(case)


def _remind(case: Case, waited: Sequence[str], today: date) -> None:
    """Email whoever is late, will soon be, or was not among the sides that the case ``waited`` for yesterday."""
    turn = note_turn(case)
    untold = {notice.side for notice in case.list_untold() if notice.occasion is not Occasion.NEWS}
    # Days that have not begun can neither pass nor be about to.
    due_on = None if Side.MEMBER in untold else case.due_on
    # The second argument is the mail's key, so each reminder goes out once and not every day.
    if due_on is not None and today > due_on:
        mails.send_news(case, f"{case.state}:{due_on}:late", turn - untold, turn)
    elif newly_waited_for := turn.difference(waited):  # a sitter has declared an interest, say
        mails.send_turn(case, newly_waited_for, turn)
    elif due_on is not None and today >= due_on - REMINDED:
        mails.send_news(case, f"{case.state}:{due_on}:soon", turn - untold, turn)


def follow_merger(_actor: Actor, _member_id: int, _successor_id: int, _on: date) -> None:
    _follow(Case.told.is_(True))


def follow_address(_actor: Actor, _user: User, wrong_address: str) -> None:
    for key in list_running():
        take_notice_back(db.session.get_one(Case, key), wrong_address)


def follow_interest() -> None:
    _follow(Case.state.in_(BENCHES))


def follow_person(user_id: int) -> None:
    _follow(Case.sitters.any((Sitter.user_id == user_id) & (Sitter.side != Side.OFFICE)))


def follow_member(member_id: int) -> None:
    """Take off the benches whoever lost a seat because this member has left."""
    # None of its people sits on its own cases, and one of those may be in the middle of the step that moves it.
    _follow(Case.state.in_(BENCHES) & (Case.member_id != member_id))


def _follow(wanted: ColumnElement[bool]) -> None:
    running = select(Case).where(Case.state != State.CLOSED, wanted)
    for case in db.session.scalars(running.order_by(Case.id)).all():
        follow_register(case)


def _erase(case: Case) -> None:
    """Delete the papers and personal data of a case. Its member, clause, result and published report stay."""
    with changing(case):
        if case.waiting_ruling:
            # The member can no longer be told, so its name must not appear.
            case.newest_report.publish_by = None
        case.entries = []
        case.sitters = []
        case.rulings = []
        case.name = case.email = case.locale = ""
        case.token = case.complainant_id = case.covered = case.postal_address = None
        forget_request(case)
        # Without the old salt nobody can test guesses against the earlier hashes in the log.
        case.salt = token_hex(16)
        case.erased_on = today_here()
        case.happened_on = case.received_on
        for reported in case.reports:
            if reported.report is not Report.PUBLISHED:
                reported.report = Report.NONE
                reported.report_text = ""
    mails.delete_mails(case)


def offer_appeal(sanction: StatusChange | Restriction) -> None:
    """Open a case in which a member can appeal against a sanction decided elsewhere, and tell it until when."""
    # A sanction whose reason is a case's number comes from that case's ruling, which could be appealed already.
    is_party = or_(Case.member_id == sanction.member_id, Case.successor_id == sanction.member_id)
    if db.session.scalar(select(Case.id).where(has_number([sanction.reason]), is_party)):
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
        give_notice(case, entry, [Side.MEMBER], Occasion.APPEAL)


def _before_assembly(subjects: Sequence[SubjectDraft]) -> Sequence[Case]:
    """The cases whose exclusion a motion is about. Most motions have no such subject, and cost no statement."""
    codes = [each.code for each in subjects if each.code.startswith("C-")]
    proposed = select(Case).where(has_number(codes), Case.exclusion != Exclusion.NONE)
    return db.session.scalars(proposed).all() if codes else []


def tie_accused(subjects: Sequence[SubjectDraft]) -> list[Tie]:
    """Return a conflict of interest for each member whose exclusion a motion is about, so that it does not vote."""
    what = InterestKind.OTHER, Counterparty.SUBJECT, None
    cases = _before_assembly(subjects)
    return [Tie(("member", case.party.id), case.party.name, *what, case.sanction_number.lower(), "") for case in cases]


def is_exclusion(subjects: Sequence[SubjectDraft]) -> bool:
    return any(_before_assembly(subjects))


def _note_exclusion(settlement: Settlement) -> None:
    """Note in a case that the assembly has adopted the exclusion, which the secretariat then carries out."""
    if not settlement.decision.takes_effect:
        return
    for case in _before_assembly(settlement.subjects):
        with changing(case):
            case.exclusion = Exclusion.ADOPTED
            case.vote_id = settlement.vote.id


def _forget_exclusion(_actor: Actor, decision: Decision) -> Sequence[str]:
    """Let the exclusion in a case be proposed again when the assembly's decision on it is annulled."""
    for case in db.session.scalars(select(Case).where(Case.vote_id == decision.vote_id)).all():
        with changing(case):
            case.exclusion = Exclusion.NONE
    return []


# It has no drafts: only its case can propose it, which prepares the vote.
EXCLUSION = MatterKind(
    is_about=lambda _vote, subjects: is_exclusion(subjects),
    carry_out=_note_exclusion,
    undo=_forget_exclusion,
    is_personal=True,
    needs_notice=True,
)
