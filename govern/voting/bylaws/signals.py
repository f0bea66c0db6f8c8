"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable
from datetime import date
from typing import TYPE_CHECKING

from govern.hooks import Slot
from govern.kernel.actor import Actor
from govern.voting.bylaws.models import RuleProfile

if TYPE_CHECKING:
    from govern.voting.bylaws.actions.versions import ProfileDraft

drafter: Slot[Callable[[Actor, ProfileDraft, date], RuleProfile]] = Slot()
"""Drafts a version on a day together with the motion that brings it into force."""
