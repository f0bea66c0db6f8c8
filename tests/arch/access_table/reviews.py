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
    "reviews.index": ("may_read_reviews", READERS),
    "reviews.years": ("may_read_reviews", READERS),
    "reviews.year_file": ("may_read_reviews", READERS, {"year_id": 2026}),
    "reviews.year_pdf": ("may_read_reviews", READERS, {"year_id": 2026}),
    "reviews.print_year": ("may_read_reviews", READERS, {"year_id": 2026}),
    "reviews.deputies": ("may_name_liaison", {"liaison"}),
    "reviews.end_deputy": ("may_end_liaison", {"liaison"}, {"appointment_id": "@liaison_deputy"}),
    "reviews.show": ("may_read_reviews", READERS),
    "reviews.new_letter": ("may_add_letter", {"liaison", "secretariat"}),
    "reviews.confirm": ("may_manage_reviews", {"secretariat"}),
    "reviews.refuse": ("may_manage_reviews", {"secretariat"}),
    "reviews.undo": ("may_manage_reviews", {"secretariat"}),
    "reviews.confirm_undo": ("may_manage_reviews", {"secretariat"}),
    "reviews.refuse_undo": ("may_manage_reviews", {"secretariat"}),
    "reviews.letter_sent": ("may_manage_reviews", {"secretariat"}),
    "reviews.extend": ("may_manage_reviews", {"secretariat"}),
    "reviews.brief": ("may_see_decided_text", {"liaison", "secretariat", "auditor"}),
    "reviews.certificate_pdf": ("may_read_reviews", READERS, {"review_id": "@certified_review"}),
    "reviews.print_certificate": ("may_read_reviews", READERS, {"review_id": "@certified_review"}),
}
