"""What a stand-in reads and answers about an erasure, a lost phone or mailbox, or a term."""

from flask_babel import gettext as _

from govern.database import fetch
from govern.people.accounts.actions.erasure import confirm_erasure, refuse_erasure
from govern.people.accounts.actions.rescue import confirm_rescue, stop_rescue
from govern.people.accounts.actions.term_dates import agree_to_dates, compare_dates, keep_dates
from govern.people.accounts.models import Erasure, TermRequest
from govern.people.accounts.queries.rescues import get_rescue
from govern.people.accounts.queries.term_dates import dates_of_term
from govern.people.accounts.routes.stand_in import Question
from govern.services.notifications.rules.shape import Fact


def ask_about_erasure(erasure_id: int) -> Question:
    erasure = fetch(Erasure, erasure_id)
    return Question(
        _("Erase the data"),
        agree=lambda actor: confirm_erasure(actor, erasure),
        refuse=lambda actor: refuse_erasure(actor, erasure),
        facts=[Fact(_("Email address"), erasure.user.email), Fact(_("Reason"), erasure.reason)],
        notes=[
            _(
                "The person's name, email address, sign-in data, devices and emails will be erased. "
                "Registers will show a number instead of their name."
            ),
            _(
                "Votes cast, decisions, official acts, approved minutes, the audit log and any text entered by "
                "users will remain unchanged."
            ),
        ],
        is_final=True,
    )


def ask_about_rescue(rescue_id: int) -> Question:
    rescue = get_rescue(rescue_id)
    if rescue.new_email:
        facts = [Fact(_("Old email address"), rescue.user.email), Fact(_("New email address"), rescue.new_email)]
        note = _("One day after you confirm, whoever reads the new address will be able to sign in as this person.")
    else:
        facts = [Fact(_("Email address"), rescue.user.email)]
        note = _(
            "One day after you confirm, this person will be able to sign in without a code. "
            "They will be sent a link that they can use to stop this."
        )
    return Question(
        _("Confirm"),
        agree=lambda actor: confirm_rescue(actor, rescue),
        refuse=lambda actor: stop_rescue(actor, rescue),
        facts=facts,
        notes=[note],
    )


def ask_about_term(appointment_id: int) -> Question:
    request = fetch(TermRequest, appointment_id)
    appointment = request.appointment
    seen = request.dates.mark
    return Question(
        _("Correct the dates"),
        agree=lambda actor: agree_to_dates(actor, appointment, seen=seen),
        refuse=lambda actor: keep_dates(actor, appointment, seen=seen),
        facts=compare_dates(appointment, dates_of_term(appointment), request.dates).facts,
    )
