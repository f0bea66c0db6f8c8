"""Doors of tasks. Those of _objects are the member's whose delegate and alternate the personas are."""

READERS = {
    "delegate",
    "alternate",
    "dues_contact",
    "seat",
    "chair",
    "secretariat",
    "treasurer",
    "auditor",
}
STAFF = {"secretariat"}
OWNERS = {"delegate", "alternate"}
OPEN, DONE = {"task_id": "@open_task"}, {"task_id": "@done_task"}
TABLE = {
    "tasks.index": ("may_read", READERS | {"liaison"}),
    "tasks.export": ("may_read", READERS | {"liaison"}),
    "tasks.new": ("may_assign", STAFF),
    "tasks.goals": ("may_read", READERS | {"liaison"}),
    "tasks.new_goal": ("may_assign", STAFF),
    "tasks.judge": ("may_judge", STAFF, {"goal_id": "@goal"}),
    "tasks.close_goal": ("may_assign", STAFF, {"goal_id": "@goal"}),
    "tasks.show": ("may_read", READERS),
    "tasks.accept": ("may_answer", OWNERS, OPEN),
    "tasks.decline": ("may_answer", OWNERS, OPEN),
    "tasks.complete": ("may_report", OWNERS | STAFF, OPEN),
    "tasks.reopen": ("may_report", OWNERS | STAFF, DONE),
    "tasks.cancel": ("may_assign", STAFF),
    "tasks.reassign": ("may_assign", STAFF),
    "tasks.ask_longer": ("may_answer", OWNERS, OPEN),
    "tasks.answer_longer": ("may_assign", STAFF),
    "tasks.comment": ("may_report", OWNERS | STAFF, OPEN),
}
