"""What every page says while no mail goes out."""

from flask import current_app, url_for
from flask_babel import gettext as _
from flask_login import current_user

from govern.people.installation.queries import find_outage
from govern.people.installation.rules.alarms import may_answer_alarms
from govern.people.installation.rules.mail_server import may_set_mail
from govern.people.installation.rules.outages import REASONS, Outage
from govern.web.navigation import MailWarning


def find_shown_outage() -> Outage | None:
    if not current_app.config.get("MAIL_WARNING_ENABLED", True):
        return None
    return find_outage()


def find_mail_warning() -> MailWarning | None:
    """Return the warning for this reader. Only the secretariat reads the reason, and the way out if it has one."""
    outage = find_shown_outage()
    if outage is None:
        return None
    headline = _("Some emails are not being sent") if outage is Outage.HELD else _("Emails are not being sent")
    if not (current_user.is_authenticated and current_user.actor.is_staff):
        # What is held may be a few mistyped addresses, which are the secretariat's business alone.
        return None if outage is Outage.HELD else MailWarning(headline)
    reason = str(REASONS[outage])
    if outage is Outage.RESTORED and may_answer_alarms(current_user.actor):
        return MailWarning(headline, reason, url_for("installation.confirm_restore"), _("Confirm the restore"))
    if outage is Outage.NO_SERVER and may_set_mail(current_user.actor):
        return MailWarning(headline, reason, url_for("installation.mail"), _("Set up email"))
    if outage in {Outage.PAUSED, Outage.HELD}:
        return MailWarning(headline, reason, url_for("overview.undelivered"), _("See why"))
    return MailWarning(headline, reason)
