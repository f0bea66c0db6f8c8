"""Doors of reviews. Review 1 of the demo belongs to the first department, whose liaison is the persona."""

READERS = {
    "delegate",
    "alternate",
    "dues_contact",
    "seat",
    "chair",
    "secretariat",
    "treasurer",
    "auditor",
    "liaison",
}
TABLE = {
    "reviews.index": ("may_read", READERS),
    "reviews.years": ("may_read", READERS),
    "reviews.year_file": ("may_read", READERS, {"year_id": 2026}),
    "reviews.year_pdf": ("may_read", READERS, {"year_id": 2026}),
    "reviews.print_year": ("may_read", READERS, {"year_id": 2026}),
    "reviews.deputies": ("may_name_liaison", {"liaison"}),
    "reviews.end_deputy": ("may_end_liaison", {"liaison"}, {"appointment_id": "@liaison_deputy"}),
    "reviews.show": ("may_read", READERS),
    "reviews.answer": ("may_answer", {"liaison"}),
    "reviews.reply": ("may_reply", {"secretariat"}, {"review_id": "@asked_review"}),
    "reviews.certificate": ("may_read", READERS),
    "reviews.certificate_pdf": ("may_read", READERS),
    "reviews.print_certificate": ("may_read", READERS),
}
