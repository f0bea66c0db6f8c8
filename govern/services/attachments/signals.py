"""What packages above this one hear of it, and answer for it."""

from govern.hooks import KeyedSlot
from govern.services.attachments.rules import Holder

holders: KeyedSlot[str, Holder] = KeyedSlot()
"""What papers can hang on, by its kind; each ``Holder`` says who may open and add them. They stand in ``routes`` of:

overview (attachments.py): motions, tasks, reviews; (shelf.py): bodies. meetings (agenda.py): items.
discussion (comments.py): comments. bylaws (paper_votes.py): minutes.
standards (commitments.py), budgets (spending.py), insights (elsewhere.py): proofs.
"""
