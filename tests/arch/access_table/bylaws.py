"""Doors of by-laws."""

from tests.arch.access_table.votes import EVERYBODY, STAFF

ENTERED = {"paper_vote_id": "@paper_vote"}
TABLE = {
    "bylaws.index": ("may_read_bylaws", EVERYBODY),
    "bylaws.show": ("may_read_bylaws", EVERYBODY),
    "bylaws.preview": ("may_write_bylaws", STAFF),
    "bylaws.correct_name": ("may_write_bylaws", STAFF),
    "bylaws.retire": ("may_write_bylaws", STAFF),
    "bylaws.statutes": ("may_write_bylaws", STAFF),
    "bylaws.preview_statutes": ("may_write_bylaws", STAFF),
    "bylaws.check": ("may_write_bylaws", STAFF),
    "bylaws.new": ("may_write_bylaws", STAFF),
    "paper_votes.new": ("may_write_bylaws", STAFF),
    "paper_votes.ask_to_undo": ("may_confirm_paper_vote", STAFF | {"chair"}),
    "paper_votes.ask_to_undo_row": ("may_confirm_paper_vote", STAFF | {"chair"}),
    "paper_votes.undo": ("may_confirm_paper_vote", STAFF | {"chair"}),
    "paper_votes.keep": ("may_confirm_paper_vote", STAFF | {"chair"}),
    "paper_votes.show": ("may_read_paper_vote", EVERYBODY, ENTERED),
    "paper_votes.confirm": ("may_confirm_paper_vote", STAFF | {"chair"}, ENTERED),
    "paper_votes.refuse": ("may_confirm_paper_vote", STAFF | {"chair"}, ENTERED),
}
