"""Emails about standards for a member that nobody answers for yet."""

from govern.extensions import db
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import Awaits
from govern.standards.mails import mail_owner
from govern.tasks.rules import Owner
from tests.support.mailbox import Mailbox
from tests.support.online import read_english


def test_the_secretariat_learns_that_the_delegate_has_yet_to_accept(small_cluster):
    delegate = small_cluster.delegates[1]
    db.session.get(Appointment, delegate.appointment_id).awaits = Awaits.PERSON
    read_english()
    mail_owner(Owner(member_id=delegate.member_id), "standard", "/standards", lambda: ("Subject", "Text", "Open"))
    [mail] = Mailbox().take(to=small_cluster.secretary.email)
    mail.says("Nobody at Clínica Buenavista has accepted their invitation yet.")
