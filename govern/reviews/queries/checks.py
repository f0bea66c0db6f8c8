"""What ``govern check`` verifies of reviews."""

from collections import defaultdict
from json import loads

from govern.kernel.canonical import canonical_text
from govern.kernel.findings import Finding, of_certified_rows
from govern.reviews.models import Review
from govern.reviews.queries.exports import export_reviews, load_with_acts
from govern.reviews.queries.reviews import lines_statement, read_lines
from govern.reviews.rules.clock import end_of
from govern.reviews.rules.record import ACTIONS, Entry, differences
from govern.services.audit.queries.payloads import read_payloads
from govern.services.cluster.queries import get_cluster


def check_ends() -> Finding:
    """Check that every clock ends where its days and its answered questions put it."""
    zone = get_cluster().zone
    reviews = load_with_acts()
    faults = []
    for review in reviews:
        if review.ends_at != end_of(review, review.pauses, zone):
            faults.append(
                f"Review {review.id} ends at {review.ends_at}, which is not what its days and questions give."
            )
    return Finding("review clocks", len(reviews), of_certified_rows(faults))


def check_record() -> Finding:
    """Check that reviews, with their answers, questions and late reactions, are as the audit log recorded them."""
    logged: defaultdict[int, list[Entry]] = defaultdict(list)
    for entry in read_payloads(ACTIONS):
        _kind, review_id = entry["object"]
        logged[int(review_id)].append(entry)
    lines = read_lines(lines_statement().order_by(Review.id))
    # Going through JSON gives instants and states the form that they have in the log.
    stored = loads(canonical_text(export_reviews(lines)))
    faults = []
    for review in stored:
        name = f"Review {review['id']} ({review['subject']}, {review['decision']})"
        entries = logged.pop(review["id"], [])
        if not entries:
            faults.append(f"{name} is not in the audit log.")
        elif wrong := differences(review, entries):
            faults.append(f"{name} is not as the audit log recorded it: {', '.join(wrong)}.")
    for review_id in sorted(logged):
        faults.append(f"Review {review_id} is in the audit log and not among the reviews.")
    return Finding("reviews: answers and questions as in the audit log", len(stored), of_certified_rows(faults))
