"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Sequence

from sqlalchemy import ScalarSelect

from govern.hooks import KeyedSlot, Slot
from govern.services.notifications.rules.mail import DueMail, Enclosure, Letterhead
from govern.services.notifications.rules.shape import Words

html_writer: Slot[Callable[[DueMail, Letterhead], str]] = Slot()
"""Writes the HTML of every mail."""
reader_name: Slot[Callable[[], ScalarSelect[str]]] = Slot()
"""Selects, beside a ``Mail``, the name of the person it is for, where others have the same mailbox."""
enclosures: KeyedSlot[str, Callable[[int, str], Enclosure | None]] = KeyedSlot()
"""``make(key, to)`` writes the file of a mail whose enclosure is "kind:key", by that kind.

It is made when the mail goes out, so nothing is kept twice. None: the mail is meant to have no file.
After a TemporaryError or an unexpected error the mail waits. After any other GovernError it goes without the file, and
says so. Its own words must be true either way.
"""
rewriters: KeyedSlot[str, Callable[[Sequence[str]], Words | None]] = KeyedSlot()
"""``rewrite(pieces)`` words a mail anew as it leaves, or returns None for one that must no longer go out.

For mails whose facts can change while they wait, by the first piece of their key: "debit:7:12" is asked of "debit" with
``["7", "12"]``. The language of the mail is in force, and nothing can be written. A mail without a button gets none.
"""
premises: KeyedSlot[str, Callable[[int], str]] = KeyedSlot()
"""``describe(key)`` returns the premise that a mail about this thing would have now, as "kind:key:facts", by that kind.

A mail that was queued with another premise is out of date, and is not sent.
"""
