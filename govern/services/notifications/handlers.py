"""How mails look in HTML: the same words as in the text, with a box of facts, lists and a button."""

import re

from babel import Locale
from markupsafe import Markup, escape

from govern.config import address
from govern.services.notifications.actions.queue import Due
from govern.services.notifications.actions.sending import LOGO, Letterhead
from govern.services.notifications.rules.shape import layout_of_old_mail, read_layout
from govern.web.pdf import render_document

LONGEST_SHOWN = 60
"""So much of an address is shown; the link has it whole."""
BOX_WIDTH = 310
"""The pixels that a line in the box of facts has on a phone of 390."""
CAPITAL, SPACE, OTHER = 0.85, 0.35, 0.7
"""How wide a bold character is for its size, in the widest of the usual fonts."""
USUAL_SIZE = 16
SMALLEST_SIZE = 11


def _linked(text: str) -> Markup:
    """Our own addresses as links; any other that somebody has typed stays text."""
    ours = re.compile(rf"""({re.escape(address("/"))}(?:[^\s<>"]*[\w/=-])?)""")
    parts = [_link(part) if at % 2 else escape(part) for at, part in enumerate(ours.split(text))]
    return Markup().join(parts).replace("\n", Markup("<br>"))


def _link(href: str) -> Markup:
    shown = href if len(href) <= LONGEST_SHOWN else f"{href[:LONGEST_SHOWN]}…"
    return Markup('<a href="{}">{}</a>').format(href, shown)


def _size_to_fit(value: str) -> int | None:
    """The size in pixels at which a value fits one line of a phone; None where none would that can be read.

    The longest IBAN fits. It is kept whole by its style, with ordinary spaces: banks' forms refuse any others.
    """
    capitals = sum(character.isupper() for character in value)
    spaces = sum(character.isspace() for character in value)
    width = capitals * CAPITAL + spaces * SPACE + (len(value) - capitals - spaces) * OTHER
    size = int(BOX_WIDTH / max(width, 1))
    if size < SMALLEST_SIZE:
        return None
    return min(size, USUAL_SIZE)


def write_html(mail: Due, head: Letterhead) -> str:
    """One page without anything to load; whatever somebody has typed stays text."""
    layout = read_layout(mail.layout) if mail.layout else layout_of_old_mail(mail.text, mail.button)
    return render_document(
        "notifications/mail.html",
        language=mail.language,
        direction=Locale.parse(mail.language).text_direction,
        mail=mail,
        name=head.name,
        logo=f"cid:{LOGO}" if head.logo else "",
        layout=layout,
        size_to_fit=_size_to_fit,
        linked=_linked,
    )
