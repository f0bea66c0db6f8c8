"""What higher packages hear of decisions on paper."""

from govern.hooks import Signal
from govern.kernel.actor import Actor
from govern.voting.bylaws.models import PaperVote

taken_back: Signal[[Actor, PaperVote], None] = Signal()
"""A paper vote was dropped before its confirmation, or undone after it."""
