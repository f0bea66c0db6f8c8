"""When to warn that the secret for Microsoft 365 expires. No email can say so afterwards."""

from datetime import date

from govern.kernel.messages import gettext as _

WARNING_DAYS = (30, 7, 1)
"""So many days ahead an email warns. Pages do from the first of them on."""
HEADLINE = _("Renew the Microsoft 365 client secret")


def warning_stage(expires_on: date, today: date) -> int | None:
    """Return the last of ``WARNING_DAYS`` that is reached; None while it is too early."""
    days_left = (expires_on - today).days
    return min((days for days in WARNING_DAYS if days_left <= days), default=None)


def expiry_advice(day: date) -> str:
    return _(
        "The Microsoft 365 client secret expires on %(day)s. After that, no emails will be sent until it is "
        "replaced. The administrator can enter the new secret and its expiry date under Settings > Email.",
        day=day,
    )
