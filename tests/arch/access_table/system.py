"""Doors of the page System. In the story nobody is administrator; tests/system opens that door as one."""

OVERSEERS = {"auditor", "chair"}
TABLE = {
    "system.index": ("may_see_system", {"secretariat"} | OVERSEERS),
    "system.check": ("may_see_system", {"secretariat"} | OVERSEERS),
    "system.back_up": ("may_back_up", {"secretariat"}),
    "system.prepare_download": ("may_back_up", {"secretariat"}),
    "system.download": ("may_back_up", {"secretariat"}),
    "system.ask_for_key": ("may_back_up", {"secretariat"}),
    "system.recovery_key": ("may_make_recovery_key", OVERSEERS),
    "system.key_file": ("may_make_recovery_key", OVERSEERS),
    "system.state_other_way": ("may_say_how_copies_leave", set()),
    "system.end_other_way": ("may_say_how_copies_leave", set()),
    "system.propose": ("may_propose_acceptance", set()),
    "system.withdraw": ("may_propose_acceptance", set()),
    "system.accept": ("may_answer_proposal", OVERSEERS),
    "system.refuse": ("may_answer_proposal", OVERSEERS),
}
