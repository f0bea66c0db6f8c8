"""How long a text may be, and the words with which every reader refuses a longer one."""

import sys

from govern.kernel.messages import gettext as _

NO_LIMIT = sys.maxsize
MOST_PARAGRAPHS = 10_000
"""With empty ones and the cells of tables."""


def too_long(most: int) -> str:
    return _("The text has more than %(most)s characters. Split it into chapters.", most=most)


def too_many_paragraphs(most: int) -> str:
    return _("The text has more than %(most)s paragraphs. Split it into chapters.", most=most)
