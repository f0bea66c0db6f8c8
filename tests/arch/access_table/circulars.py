"""Doors of the messages. The one of _objects went to all members."""

READERS = {"delegate", "alternate", "dues_contact", "seat", "chair", "secretariat", "auditor"}
TABLE = {
    "circulars.index": ("may_list", READERS),
    "circulars.show": ("may_read", READERS),
    "circulars.new": ("may_send", {"secretariat"}),
}
