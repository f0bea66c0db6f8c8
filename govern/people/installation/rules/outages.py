"""Why no mail can go out."""

from enum import StrEnum

from govern.kernel.messages import gettext as _


class Outage(StrEnum):
    RESTORED = "restored"
    NO_SERVER = "no_server"
    PAUSED = "paused"
    NO_WORKER = "no_worker"
    HELD = "held"
    """The server refuses some mails, and may take others."""


REASONS = {
    Outage.RESTORED: _("This is a restored copy, and the administrator has not confirmed it yet."),
    Outage.NO_SERVER: _("The administrator has not set up email yet."),
    Outage.PAUSED: _("The mail server is not accepting the emails."),
    Outage.HELD: _("The mail server is not accepting the emails."),
    Outage.NO_WORKER: _("The background service that sends emails is not running."),
}
