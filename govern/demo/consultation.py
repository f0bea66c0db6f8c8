"""Members comment on the revised Care Standard for sixty days, and each comment gets its answer."""

from functools import partial

from govern.demo.people import RECORDS
from govern.demo.record import Record
from govern.demo.standards import revise_care_standard
from govern.voting.discussion.actions.comments import dispose_comment, write_comment
from govern.voting.discussion.queries.comments import list_comments
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.discussion.rules.comments import Disposition
from govern.voting.votes.actions.preparing import announce_vote, prepare_vote

ANNOUNCED = -100
ANSWERED = -28
# Member, clause, comment, and the committee's answer.
COMMENTS = (
    ("M05", "c-04", "Is an estimate by email enough?", Disposition.NOTED, "Yes, if the patient can keep it."),
    (
        "M07",
        "c-05",
        "Every month is too often for us.",
        Disposition.REJECTED,
        "After three months it is too late to find the cause.",
    ),
    ("M03", "c-09", "Keep the 60 days: joints heal slowly.", Disposition.ACCEPTED, ""),
    ("M23", "c-10", "Let patients report outcomes too.", Disposition.NOTED, "We will cover this in the next edition."),
)


def plan(record: Record) -> None:
    line = record.world.timeline
    line.add_on(ANNOUNCED, 9, lambda: _announce(record))
    for week, (code, clause, text, *_answer) in enumerate(COMMENTS, 1):
        line.add_on(ANNOUNCED + 7 * week, 11, partial(_comment, record, code, clause, text))
    line.add_on(ANSWERED, 15, lambda: _answer_all(record))


def _announce(record: Record) -> None:
    clerk = record.world.staff(RECORDS)
    vote = prepare_vote(clerk, revise_care_standard(record.world), record.profiles["standard"])
    announce_vote(clerk, vote, by_mail=False)
    record.votes["standard"] = vote


def _comment(record: Record, code: str, clause: str, text: str) -> None:
    forum = get_forum(record.votes["standard"].id)
    write_comment(record.world.delegate(code), forum, text=text, clause_key=clause)


def _answer_all(record: Record) -> None:
    forum = get_forum(record.votes["standard"].id)
    for comment, (*_said, disposition, reason) in zip(list_comments(forum.motion.id), COMMENTS, strict=True):
        dispose_comment(record.world.staff(RECORDS), forum, comment, disposition=disposition, reason=reason)
