"""Doors of votes between options."""

from tests.arch.access_table.votes import STAFF

TABLE = {
    "elections.new": ("may_manage", STAFF),
    "elections.edit": ("may_manage_prepared", STAFF, {"vote_id": "@prepared_contest"}),
    "elections.nomination": ("may_answer_nomination", STAFF),
    "elections.check_marks": ("may_cast", {"delegate", "alternate"}, {"vote_id": "@open_contest"}),
    "elections.carried_ballot": ("may_cast", {"delegate", "alternate"}, {"vote_id": "@open_contest"}),
    "elections.mark": ("may_cast", {"delegate", "alternate"}, {"vote_id": "@open_contest"}),
    "elections.seats": ("may_declare", {"secretariat", "chair"}),
}
