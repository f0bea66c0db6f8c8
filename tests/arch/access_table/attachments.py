"""Doors of papers: who reads and adds is decided by what they hang on, here an item of an assembly that was called."""

from tests.arch.access_table.meetings import APPROVING, EVERYBODY

PAPER = {"paper_id": "@paper"}
ITEM = {"place_id": "agenda_item-1"}
TABLE = {
    "attachments.index": ("may_read_papers", EVERYBODY, ITEM),
    "attachments.add": ("may_change_papers", APPROVING, ITEM),
    "attachments.show": ("may_read_papers", EVERYBODY, PAPER),
    "attachments.read": ("may_read_papers", EVERYBODY, PAPER),
    "attachments.picture": ("may_read_papers", EVERYBODY, PAPER),
    "attachments.edit": ("may_change_papers", APPROVING, PAPER),
    "attachments.take_away": ("may_change_papers", APPROVING, PAPER),
}
