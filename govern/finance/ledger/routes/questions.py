"""What a stand-in reads and answers about reopening a period."""

from flask_babel import gettext as _

from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger.actions.periods import keep_closed, reopen_period
from govern.finance.ledger.models import Closing
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.routes.stand_in import Question
from govern.second_person import REQUEST_CHANGED
from govern.services.notifications.rules.shape import Fact


def ask_about_reopening(closing_id: int) -> Question:
    closing = fetch(Closing, closing_id)
    asked_at = closing.asked_at

    def lock_unchanged() -> Closing:
        # A request that was withdrawn can be made again on the same row.
        db.session.refresh(closing, with_for_update=True)
        if closing.asked_at != asked_at:
            raise RuleBrokenError(REQUEST_CHANGED)
        return closing

    return Question(
        _("Reopen the period"),
        agree=lambda actor: reopen_period(actor, lock_unchanged()),
        refuse=lambda actor: keep_closed(actor, lock_unchanged()),
        facts=[Fact(_("Period"), closing.name), Fact(_("Last day"), closing.last_on)],
        notes=[
            _("The accounts for this period are closed. If you approve the request, they will be reopened for changes.")
        ],
    )
