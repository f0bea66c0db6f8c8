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
    "tasks.index": ("may_read_tasks", READERS | {"liaison"}),
    "tasks.export": ("may_read_tasks", READERS | {"liaison"}),
    "tasks.new": ("may_give_tasks", STAFF | {"chair"}),
    "tasks.edit": ("may_manage_task", STAFF, OPEN),
    "tasks.stop": ("may_manage_task", STAFF, OPEN),
    "tasks.remind": ("may_manage_task", STAFF, OPEN),
    "tasks.add_parts": ("may_manage_task", STAFF, OPEN),
    "tasks.goals": ("may_read_tasks", READERS | {"liaison"}),
    "tasks.new_goal": ("may_assign_tasks", STAFF),
    "tasks.judge": ("may_judge_goal", STAFF, {"goal_id": "@goal"}),
    "tasks.close_goal": ("may_assign_tasks", STAFF, {"goal_id": "@goal"}),
    "tasks.show": ("may_read_tasks", READERS),
    "tasks.decline": ("may_answer_task", OWNERS, OPEN),
    "tasks.complete": ("may_report_on_task", OWNERS | STAFF, OPEN),
    "tasks.reopen": ("may_report_on_task", OWNERS | STAFF, DONE),
    "tasks.cancel": ("may_manage_task", STAFF),
    "tasks.ask_longer": ("may_answer_task", OWNERS, OPEN),
    "tasks.answer_longer": ("may_manage_task", STAFF),
    "tasks.comment": ("may_comment_on_task", OWNERS | STAFF, OPEN),
}
