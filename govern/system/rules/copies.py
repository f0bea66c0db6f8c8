"""Whether a copy of the record would outlive the server."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from govern.kernel.messages import gettext as _
from govern.people.installation.rules.signs import OK, WARN, Sign

DOWNLOAD_AGE = timedelta(days=31)


@dataclass(frozen=True, slots=True)
class Copies:
    """What the log says about backups, and how they leave the server."""

    has_backup: bool
    downloaded_at: datetime | None
    has_newer_key: bool
    """The recovery key was replaced after that download, perhaps because it was lost."""
    other_way_since: datetime | None


def copy_sign(copies: Copies, now: datetime) -> Sign:
    if copies.other_way_since is not None:
        text = _(
            "On %(time)s the administrator stated that backups are copied off the server another way. Govern "
            "cannot check this.",
            time=copies.other_way_since,
        )
        return Sign(OK, "copy", text)

    if copies.downloaded_at is None:
        found = _("No backup has been copied off this server.")
    elif copies.has_newer_key:
        found = _("No backup has been downloaded since the recovery key was replaced.")
    elif now - copies.downloaded_at > DOWNLOAD_AGE:
        found = _(
            "No backup has been copied off this server for %(days)s days.", days=(now - copies.downloaded_at).days
        )
    else:
        return Sign(OK, "copy", _("A backup was downloaded on %(time)s.", time=copies.downloaded_at))
    return Sign(
        WARN, "copy", _("%(found)s The secretariat can download a backup under Settings > System.", found=found)
    )
