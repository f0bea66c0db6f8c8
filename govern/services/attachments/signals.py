"""What packages above this one hear of it, and answer for it."""

from govern.hooks import KeyedSlot
from govern.services.attachments.rules.places import Holder

holders: KeyedSlot[str, Holder] = KeyedSlot()
"""What papers can be attached to, by its kind; a ``Holder`` says who may open and add them. They are in ``routes``:

motion, task, review: overview (attachments.py). body: overview (shelf.py). agenda_item: meetings (item_papers.py).
comment: discussion (papers.py). paper_vote: paper_decisions (confirming.py). evidence: standards (evidence.py).
proof: budgets (spending.py). indicator: insights (proofs.py). old_minutes: meetings (old_minutes.py).
minutes_file: meetings (document.py). message: circulars (routes.py). edition: standards (documents.py).
standard_letter: standards (letters.py).
"""
