"""How a party comes to be told: by an email that the mail server took, or by the secretariat's letter."""

from collections.abc import Sequence
from datetime import date

from govern.conduct import mails
from govern.conduct.actions.appeals import start_measure
from govern.conduct.actions.changes import StepInProgress, changing, wake_case
from govern.conduct.actions.hearing import ask_to_answer
from govern.conduct.actions.notices import note_told
from govern.conduct.models import Case, CaseNotice
from govern.conduct.queries.cases import get_case
from govern.conduct.queries.days import publish_by_of
from govern.conduct.queries.notices import list_mail_news, list_with_mail_news, topic_of
from govern.conduct.queries.position import position_of
from govern.conduct.rules.procedure import whose_turn
from govern.conduct.rules.terms import BENCHES, WITH_DAYS, Reach, Side, Step, own_circle
from govern.kernel.canonical import digest
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import day_here
from govern.services.jobs.actions.periodic import do_each
from govern.services.notifications.actions.notices import forget_carriers
from govern.services.notifications.queries import list_addresses_told
from govern.services.notifications.rules.letters import check_how


def note_reached(case: Case, notices: Sequence[CaseNotice], reach: Reach, on: date | None = None) -> None:
    """Record that these notices have reached their party, and start the measure and the periods that waited for it."""
    ruling = case.waiting_ruling
    publish_by = publish_by_of(case, case.newest_report)
    note_told(case, notices, reach, on)
    if ruling is not None and case.waiting_ruling is None:
        case.newest_report.publish_by = publish_by
        start_measure(case, ruling)


def follow_case_mails() -> None:
    """Start the days of parties whose email has left, and ask the secretariat to write to others. This is periodic."""
    do_each("case to give notice of", list_with_mail_news(), lambda key: follow_mails(get_case(key)))


def follow_mails(case: Case) -> None:
    """Write into the case what became of the emails to its untold parties. Most often there is nothing."""
    if not list_mail_news(case):
        return
    with changing(case):
        to_write = position_of(case).to_write
        waited = case.waits_for.split()
        due_on = case.due_on
        # Asked again under the lock, because somebody else may have been first.
        news = list_mail_news(case)
        for notice, taken_at in news:
            if taken_at is None:
                notice.reach = Reach.UNREACHED
            else:
                note_reached(case, [notice], Reach.EMAIL, day_here(taken_at))
        is_extended = case.due_on != due_on
        at = position_of(case)
        if at.to_write - to_write:
            wake_case(case)
    if not news:
        return
    turn = whose_turn(at)
    last = news[-1].notice
    if at.to_write - to_write:
        mails.send_news(case, f"{last.entry_id}:{last.side}", [Side.OFFICE], turn)
    elif newly_waited_for := turn.difference(waited):
        mails.send_turn(case, newly_waited_for, turn)
    if is_extended:
        # The email that was held up named an earlier day.
        told = {notice.side for notice, taken_at in news if taken_at}
        mails.send_news(case, f"{last.entry_id}:{case.due_on}", told, turn, steps=[Step.EXTEND])


def write_to_unreached(case: Case) -> None:
    """Email once more each party that nothing has reached. It may have a new delegate, or a corrected address."""
    at = position_of(case)
    for side in sorted(at.untold):
        notice = case.list_untold(side)[-1]
        if notice.reach is Reach.UNREACHED:
            key = f"{notice.entry_id}:{notice.occasion}"
            mails.send_news(case, key, [side], whose_turn(at), steps=[notice.entry.step])


def take_notice_back(case: Case, wrong_address: str) -> None:
    """Count the member as untold again if its last days were announced only to an address that has been corrected."""
    follow_mails(case)
    with_days = [notice for notice in case.notices if notice.side is Side.MEMBER and notice.occasion in WITH_DAYS]
    if not with_days or with_days[-1].reach is not Reach.EMAIL:
        return
    notice = with_days[-1]
    since = case.entries[case.entries.index(notice.entry) :]
    # A member that has written since then knows of it all the same.
    if any(entry.side is Side.MEMBER and not entry.is_undone for entry in since):
        return
    if list_addresses_told(topic_of(notice), Side.MEMBER) != {wrong_address}:
        return
    with changing(case):
        forget_carriers(topic_of(notice), Side.MEMBER)
        notice.told_on = None
        if case.state in BENCHES:
            notice.reach = Reach.DROPPED
            ask_to_answer(case, frozenset({Side.MEMBER}))
            return
        notice.reach = Reach.SENDING
    key = f"{notice.entry_id}:{digest(wrong_address)[:8]}"
    mails.send_news(case, key, [Side.MEMBER], whose_turn(position_of(case)), steps=[notice.entry.step])


def note_letter_sent(move: StepInProgress, *, party: str) -> None:
    """Take the secretariat's word that it has written to a party. The days run from now, never from earlier."""
    case = move.case
    side = Side(party)
    check_how(move.entry.text)
    notices = case.list_untold(side)
    if not notices:
        raise RuleBrokenError(_("This party has already been notified."))
    # The words may hold an address, which the other party must not learn.
    move.entry.circle = own_circle(side)
    note_reached(case, notices, Reach.LETTER)
