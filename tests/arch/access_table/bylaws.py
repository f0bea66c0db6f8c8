"""Doors of by-laws."""

from tests.arch.access_table.votes import EVERYBODY, STAFF

ENTERED = {"paper_vote_id": "@paper_vote"}
TABLE = {
    "bylaws.index": ("may_read", EVERYBODY),
    "bylaws.show": ("may_read", EVERYBODY),
    "bylaws.preview": ("may_write", STAFF),
    "bylaws.new": ("may_write", STAFF),
    "paper_votes.enter_tariff": ("may_write", STAFF),
    "paper_votes.show": ("may_read", EVERYBODY, ENTERED),
    "paper_votes.confirm": ("may_confirm", STAFF | {"chair"}, ENTERED),
    "paper_votes.refuse": ("may_confirm", STAFF | {"chair"}, ENTERED),
}
