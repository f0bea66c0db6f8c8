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
    "bodies.index": ("may_read", EVERYBODY),
    "bodies.new": ("may_change", STAFF),
    "bodies.show": ("may_read", EVERYBODY),
    "bodies.new_seat": ("may_change", STAFF),
    "bodies.renew": ("may_change", STAFF),
    "bodies.limit": ("may_change", STAFF),
    "bodies.notice": ("may_change", STAFF),
    "bodies.edit_seat": ("may_change", STAFF),
}
