"""Doors of bodies. Body 1 of the demo is the assembly."""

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
STAFF = {"secretariat"}
TABLE = {
    "bodies.index": ("may_read_bodies", EVERYBODY),
    "bodies.new": ("may_change_bodies", STAFF),
    "bodies.show": ("may_read_bodies", EVERYBODY),
    "bodies.new_seat": ("may_change_bodies", STAFF),
    "bodies.renew": ("may_change_bodies", STAFF),
    "bodies.limit": ("may_change_bodies", STAFF),
    "bodies.notice": ("may_change_bodies", STAFF),
    "bodies.edit": ("may_change_bodies", STAFF),
    "bodies.delete": ("may_change_bodies", STAFF),
    "bodies.delete_seat": ("may_change_bodies", STAFF),
    "bodies.correct_seat": ("may_change_bodies", STAFF),
    "bodies.abolish_seat": ("may_change_bodies", STAFF),
    "bodies.confirm_seat": ("may_change_bodies", STAFF),
    "bodies.set_treasurer": ("may_change_bodies", STAFF),
    "bodies.treasurers_seat": ("may_change_bodies", STAFF, {"appointment_id": "@treasurer"}),
    "bodies.seat_request": ("may_change_bodies", STAFF),
    "bodies.agree_to_correction": ("may_change_bodies", STAFF),
    "bodies.refuse_correction": ("may_change_bodies", STAFF),
    "bodies.edit_seat": ("may_change_bodies", STAFF),
}
