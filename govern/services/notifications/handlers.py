"""How mails look in HTML: the same words as in the text, with a button."""

import re

from babel import Locale
from markupsafe import Markup, escape

from govern.config import address
from govern.services.notifications.actions.queue import Due
from govern.services.notifications.actions.sending import LOGO, Letterhead
from govern.services.notifications.rules import paragraphs_of
from govern.web.pdf import render_document

LONGEST_SHOWN = 60
"""So much of an address is shown; the link has it whole."""


def _linked(text: str) -> Markup:
    """Our own addresses as links; any other that somebody has typed stays text."""
    ours = re.compile(rf"""({re.escape(address("/"))}(?:[^\s<>"]*[\w/=-])?)""")
    parts = [_link(part) if at % 2 else escape(part) for at, part in enumerate(ours.split(text))]
    return Markup().join(parts).replace("\n", Markup("<br>"))


def _link(href: str) -> Markup:
    shown = href if len(href) <= LONGEST_SHOWN else f"{href[:LONGEST_SHOWN]}…"
    return Markup('<a href="{}">{}</a>').format(href, shown)


def write_html(mail: Due, head: Letterhead) -> str:
    """One page without anything to load; whatever somebody has typed stays text."""
    paragraphs, small = paragraphs_of(mail.text)
    return render_document(
        "notifications/mail.html",
        language=mail.language,
        direction=Locale.parse(mail.language).text_direction,
        mail=mail,
        name=head.name,
        logo=f"cid:{LOGO}" if head.logo else "",
        paragraphs=paragraphs,
        small=small,
        linked=_linked,
    )
