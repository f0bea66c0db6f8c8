"""Doors of votes between options."""

from tests.arch.access_table.votes import EVERYBODY, STAFF

TABLE = {
    "elections.new": ("may_manage_votes", STAFF),
    "elections.edit": ("may_manage_prepared_vote", STAFF, {"vote_id": "@prepared_contest"}),
    "elections.own_nomination": ("may_list_votes", EVERYBODY),
    "elections.nomination": ("may_answer_nomination", STAFF),
    "elections.check_marks": ("may_cast_ballot", {"delegate", "alternate"}, {"vote_id": "@open_contest"}),
    "elections.carried_ballot": ("may_cast_ballot", {"delegate", "alternate"}, {"vote_id": "@open_contest"}),
    "elections.mark": ("may_cast_ballot", {"delegate", "alternate"}, {"vote_id": "@open_contest"}),
    "elections.seats": ("may_declare_result", {"secretariat", "chair"}),
}
