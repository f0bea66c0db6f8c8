"""Doors of interests. Interest 1 of the demo is declared by BlueGate Medical Travel (M17)."""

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
    "interests.index": ("may_open", EVERYBODY),
    "interests.confirmation": ("may_open", EVERYBODY),
    "interests.new": ("may_open", EVERYBODY),
    "interests.end": ("may_end", STAFF),
    "interests.yearly": ("may_manage", STAFF),
    "interests.offices": ("public: Anybody may read who holds which office elsewhere", None),
}
