"""Doors of moving in."""

STAFF = {"secretariat"}
KIND = {"kind_id": "tasks"}
WAITING = {"upload_id": "@waiting_table"}
MINUTES = {"upload_id": "@waiting_minutes"}
TABLE = {
    "overview.answer_past": ("may_change_settings", STAFF, {"answer": "moving_in"}),
    "moving_in.minutes": ("may_manage_meetings", STAFF),
    "moving_in.check_minutes": ("may_manage_meetings", STAFF, MINUTES),
    "moving_in.undo_minutes": ("may_manage_meetings", STAFF, MINUTES),
    "moving_in.earlier_holders": ("may_invite_holders", STAFF),
    "people.uninvited": ("may_invite_holders", STAFF),
    "moving_in.index": ("may_move_in", STAFF),
    "moving_in.board": ("may_change_bodies", STAFF),
    "moving_in.table": ("may_import_table", STAFF, KIND),
    "moving_in.template": ("may_import_table", STAFF, KIND),
    "moving_in.show": ("may_import_table", STAFF, WAITING),
    "moving_in.columns": ("may_import_table", STAFF, WAITING),
    "moving_in.cancel": ("may_import_table", STAFF, WAITING),
    "moving_in.undo": ("may_import_table", STAFF, WAITING),
}
