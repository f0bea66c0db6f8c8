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
    "interests.index": ("may_declare_interests", EVERYBODY),
    "interests.confirmation": ("may_declare_interests", EVERYBODY),
    "interests.new": ("may_declare_interests", EVERYBODY),
    "interests.end": ("may_end_interest", STAFF),
    "interests.accept": ("may_settle_ownership", STAFF),
    "interests.correct": ("may_settle_ownership", STAFF),
    "interests.withdraw": ("may_settle_ownership", STAFF),
    "interests.yearly": ("may_manage_interests", STAFF),
    "interests.offices": (
        "public: Anybody may read who holds which office elsewhere, once the public pages are switched on",
        None,
    ),
}
