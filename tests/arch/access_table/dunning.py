"""Doors of reminders. The demo has sent one; member 1 is there."""

READERS = {"secretariat", "treasurer", "auditor"}
STAFF = {"secretariat"}
TABLE = {
    "dunning.index": ("may_read_reminders", READERS),
    "dunning.sent": ("may_read_reminders", READERS),
    "dunning.notice": ("may_read_reminders", READERS),
    "dunning.letter": ("may_read_reminders", READERS),
    "dunning.print_letter": ("may_read_reminders", READERS),
    "dunning.post_letter": ("may_remind", STAFF),
    "dunning.member": ("may_read_reminders", READERS),
    "dunning.send": ("may_remind", STAFF),
    "dunning.quiet": ("may_remind", STAFF),
    "dunning.terms": ("may_remind", STAFF),
    "dunning.set_text": ("may_remind", STAFF),
    "dunning.set_override": ("may_remind", STAFF),
    "dunning.hold": ("may_remind", STAFF),
    "dunning.lift": ("may_remind", STAFF),
}
