"""What packages above this one hear of it, and answer for it."""

from govern.hooks import KeyedSlot
from govern.services.attachments.rules import Holder

holders: KeyedSlot[str, Holder] = KeyedSlot()
"""What papers can be attached to, by its kind; a ``Holder`` says who may open and add them. They stand in ``routes``:

motion, task, review, body: overview (attachments.py). agenda_item: meetings (agenda.py). comment: discussion
(comments.py). paper_vote: bylaws (paper_votes.py). evidence: standards (commitments.py). proof: budgets (spending.py).
indicator: insights (elsewhere.py).
"""
