"""What packages above this one hear of it, and answer for it."""

from govern.hooks import KeyedSlot
from govern.services.attachments.rules import Holder

holders: KeyedSlot[str, Holder] = KeyedSlot()
"""What papers can hang on, by its kind."""
