"""Doors of votes. Vote 1 of the demo is a declared vote of the assembly; open ones are tried on their own."""

EVERYBODY = {
    "delegate",
    "alternate",
    "dues_contact",
    "seat",
    "chair",
    "secretariat",
    "treasurer",
    "auditor",
    "liaison",
    "observer",
}
INSIDE = {"delegate", "alternate", "dues_contact", "seat", "chair", "secretariat", "auditor"}
STAFF = {"secretariat"}
PREPARED = {"vote_id": "@prepared_vote"}
DISCUSSED = {"vote_id": "@discussed_vote"}
AMENDED = DISCUSSED | {"number": "@amendment"}
SPEAKERS = EVERYBODY - {"dues_contact", "treasurer", "auditor", "observer"}
TABLE = {
    "votes.index": ("may_list_votes", EVERYBODY),
    "votes.export": ("may_list_votes", EVERYBODY),
    "votes.earlier_advice": ("may_manage_register", STAFF),
    "votes.new": ("may_manage_votes", STAFF),
    "votes.propose_tariff": ("may_manage_votes", STAFF),
    "votes.show": ("may_see_vote", EVERYBODY),
    "votes.cast": ("may_cast_ballot", {"delegate", "alternate", "seat", "chair"}),
    "votes.deadline": ("may_see_vote", EVERYBODY),
    "votes.back": ("may_see_vote", EVERYBODY),
    "votes.roll": ("may_see_roll", INSIDE),
    "votes.count": ("may_see_vote", EVERYBODY),
    "votes.count_file": ("may_see_ballots", INSIDE),
    "votes.edit": ("may_manage_prepared_vote", STAFF, PREPARED),
    "votes.opening": ("may_manage_prepared_vote", STAFF, PREPARED),
    "votes.check": ("may_manage_prepared_vote", STAFF, PREPARED),
    "votes.tell_recused": ("may_manage_prepared_vote", STAFF, PREPARED),
    "votes.open_now": ("may_manage_prepared_vote", STAFF, PREPARED),
    "votes.recusals": ("may_see_recusals", INSIDE),
    "votes.contest_recusal": ("may_see_recusals", INSIDE),
    "votes.rule_recusal": ("may_see_recusals", INSIDE),
    "votes.withdraw": ("may_withdraw_vote", STAFF, PREPARED),
    "votes.delete": ("may_withdraw_vote", STAFF, PREPARED),
    "votes.notice": ("may_manage_prepared_vote", STAFF, PREPARED),
    "votes.remind": ("may_remind_voters", STAFF, {"vote_id": "@open_contest"}),
    "votes.unreached": ("may_manage_unreached", STAFF),
    "votes.confirm_address": ("may_manage_unreached", STAFF),
    "votes.extension": ("may_extend_vote", STAFF, {"vote_id": "@open_contest"}),
    "votes.check_extension": ("may_extend_vote", STAFF, {"vote_id": "@open_contest"}),
    "votes.certification": ("may_certify_result", {"secretariat", "chair"}),
    "votes.certificate": ("may_read_certificate", EVERYBODY),
    "votes.annul": ("may_propose_annulling", {"secretariat", "chair"}),
    "votes.declare": ("may_declare_result", {"secretariat", "chair"}),
}
