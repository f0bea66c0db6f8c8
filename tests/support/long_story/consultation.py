"""The discussions of the story: 41 comments on the Care Standard, two amendments to the statutes, reasons."""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from govern.demo.people import HEALTH_LIAISON, RECORDS
from govern.demo.record import Record
from govern.kernel.actor import Actor
from govern.voting.discussion.actions.amendments import accept_amendment, propose_amendment, withdraw_amendment
from govern.voting.discussion.actions.comments import dispose_comment, write_comment
from govern.voting.discussion.queries.amendments import list_amendments
from govern.voting.discussion.queries.comments import list_comments
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.discussion.rules.comments import Disposition
from govern.voting.votes.actions.preparing import announce_vote, prepare_vote
from govern.voting.votes.models import Motion

HEALTH = "health"
STANDARD = "standard"
STATUTES = "associates"
OPENED = -100
LAST_DAY = -41
ANSWERED = -40
"""The consultation of the rule: sixty days with the day of the notice, and the answers on the day after."""
YES = Disposition.ACCEPTED
PART = Disposition.PARTLY
NO = Disposition.REJECTED
LATER = Disposition.NOTED


class Said(NamedTuple):
    """A comment of a member (or the department) on a clause, and what became of it."""

    who: str
    clause: str
    text: str
    became: Disposition = YES
    reason: str = ""


COMMENTS = (
    Said("M01", "c-01", "Say where online: on the first page, not in the imprint."),
    Said("M05", "c-01", "A number without the issuing authority helps nobody. Add it."),
    Said("M13", "c-01", "Houses with two licences should show both.", PART, "The one the patient is treated under."),
    Said("M20", "c-01", "The city publishes the list; a link is enough.", PART, "A link may stand beside the number."),
    Said("M02", "c-02", "Visiting professionals must be on the register as well."),
    Said("M10", "c-02", "Say that the register is public."),
    Said("M11", "c-02", "Checking every month would be better.", NO, "The ministry updates the register once a year."),
    Said(HEALTH, "c-02", "The check has to be dated and signed."),
    Said("M03", "c-03", "Consent through an interpreter needs the interpreter's name."),
    Said("M06", "c-03", "A signed form in English is enough for everybody.", NO, "A patient must be able to read it."),
    Said("M23", "c-03", "Name the reading level: plain language."),
    Said(
        "M14",
        "c-03",
        "Include relatives who decide for a patient.",
        PART,
        "For minors and wards; adults decide themselves.",
    ),
    Said("M05", "c-04", "The estimate should name what is not included."),
    Said(
        "M13",
        "c-04",
        "Give it ten days before travelling.",
        PART,
        "Before travelling; urgent cases come at short notice.",
    ),
    Said("M15", "c-04", "Publish the average estimate of all members.", NO, "Members do not exchange prices."),
    Said("M01", "c-04", "Say how long an estimate binds."),
    Said(
        "M07", "c-04", "Packages should be allowed as one line.", NO, "Itemised means that each service has its line."
    ),
    Said("M20", "c-04", "Name the currency and the taxes."),
    Said("M02", "c-05", "Logs are kept for how long? Five years."),
    Said("M03", "c-05", "Checked by whom? Somebody who does not keep the log."),
    Said(HEALTH, "c-05", "Infections after return belong into the log."),
    Said("M11", "c-05", "Every quarter is much for one chair.", PART, "Small practices may check twice a year."),
    Said("M01", "c-06", "Use the published checklist unchanged."),
    Said("M06", "c-06", "Include class 1 procedures under sedation.", PART, "Under deep sedation."),
    Said("M02", "c-06", "The signed list belongs into the patient's record."),
    Said("M05", "c-07", "Say whether the sum is for one case or the year."),
    Said("M09", "c-07", "EUR 100,000 is too much for us.", NO, "The licence asks for the same sum."),
    Said("M14", "c-07", "Recovery houses carry less risk: half the sum.", PART, "Without overnight care, yes."),
    Said(
        "M10",
        "c-07",
        "A group policy of the cluster would lower the cost.",
        LATER,
        "For the next version, with an offer.",
    ),
    Said("M03", "c-08", "Send it to the doctor at home as well."),
    Said(
        "M07", "c-08", "A translation within 24 hours cannot be had.", NO, "Templates in nine languages are provided."
    ),
    Said("M13", "c-08", "Include the medicines with their generic names."),
    Said(HEALTH, "c-08", "State who can be called about it."),
    Said("M20", "c-08", "Machine translation has to be marked.", PART, "And read by a professional."),
    Said("M14", "c-09", "The contact should answer in the patient's language."),
    Said("M01", "c-09", "60 days for joint replacements.", PART, "The plan of the procedure may name more days."),
    Said("M15", "c-09", "Hotels cannot answer medical questions.", NO, "They pass the call on; that is the pathway."),
    Said("M23", "c-10", "The university asks for the same codes from all."),
    Said("M20", "c-10", "Publish the aggregated report."),
    Said("M10", "c-10", "Groups of fewer than five must not be shown."),
    Said(
        "M05", "c-10", "Let patients report outcomes too.", LATER, "The next version takes it up with the university."
    ),
)
REPLIES = {
    "M15": ("M23", "Prices are each member's own affair; the law says so as well."),
    "M09": ("M05", "Ours is EUR 640."),
}
"""Whose comment got an answer from another member: the first one of that member."""
YEARS = "for at most three years"
AT_FIRST = "for at most five years"
"""What the mover wrote before it accepted the amendment of M05."""
REASONS = {
    (STANDARD, "M07"): "We support the standard and cannot keep C-08: we find no medical translators for every "
    "language within 24 hours.",
    (STANDARD, "M09"): "The cover of C-07 costs a house of our size more than its yearly dues.",
    ("associates again", "M15"): "Associates should wait for their vote until they pay full dues.",
}
"""Statements of vote: (vote, member) -> the reason given with the ballot."""


def plan(record: Record, standard: Callable[[Record], Motion], statutes: Callable[[Record], Motion]) -> None:
    """Notice, comments over the weeks, amendments, and every answer when the consultation is over."""
    line = record.world.timeline
    line.add_on(OPENED, 9, partial(_announce, record, STANDARD, standard, "standard"))
    line.add_on(-74, 9, partial(_announce, record, STATUTES, statutes, "statutes"))
    for at, said in enumerate(COMMENTS):
        offset = OPENED + 2 + at * (LAST_DAY - OPENED - 3) // len(COMMENTS)
        line.add(line.at(line.on(offset), 11, at), partial(_say, record, said))
    line.add_on(LAST_DAY, 10, partial(_reply, record))
    line.add_on(ANSWERED, 14, partial(_answer, record))
    line.add_on(-70, 10, partial(_amend, record))
    line.add_on(-60, 10, partial(_decide, record))


def _announce(record: Record, name: str, motion: Callable[[Record], Motion], profile: str) -> None:
    clerk = record.world.staff(RECORDS)
    vote = record.votes[name] = prepare_vote(clerk, motion(record), record.profiles[profile])
    announce_vote(clerk, vote, by_mail=False)


def _speaker(record: Record, who: str) -> Actor:
    if who == HEALTH:
        return record.world.liaison(HEALTH, HEALTH_LIAISON)
    return record.world.delegate(who)


def _say(record: Record, said: Said) -> None:
    forum = get_forum(record.votes[STANDARD].id)
    write_comment(_speaker(record, said.who), forum, text=said.text, clause_key=said.clause)


def _reply(record: Record) -> None:
    forum = get_forum(record.votes[STANDARD].id)
    for code, (other, text) in REPLIES.items():
        organisation = record.world.members[code].name
        first = next(each for each in list_comments(forum.motion.id) if each.organisation == organisation)
        write_comment(_speaker(record, other), forum, text=text, parent=first)


def _answer(record: Record) -> None:
    """The dispositions the standards committee decided in its meeting."""
    forum = get_forum(record.votes[STANDARD].id)
    above = [each for each in list_comments(forum.motion.id) if each.parent_id is None]
    for comment, said in zip(above, COMMENTS, strict=True):
        clerk = record.world.staff(RECORDS)
        dispose_comment(clerk, forum, comment, disposition=said.became, reason=said.reason)


def _amend(record: Record) -> None:
    forum = get_forum(record.votes[STATUTES].id)
    point = next(part for part in forum.motion.text.split("\n\n") if part.startswith("5."))
    propose_amendment(
        record.world.delegate("M05"),
        forum,
        clause_key="/5",
        new_text=point.replace(AT_FIRST, YEARS),
        reason="Three years are enough to grow into full dues; five would burden the others.",
    )
    propose_amendment(
        record.world.delegate("M15"),
        forum,
        clause_key="/5",
        new_text=point.replace("have one vote after their first full year", "have no vote while they pay half dues"),
        reason="Whoever pays half should not decide on the dues of all.",
    )
    write_comment(
        record.world.delegate("M23"), forum, text="The university would bring four start-ups.", clause_key="/5"
    )


def _decide(record: Record) -> None:
    """The mover takes the first one over, the second is withdrawn, and what was said is answered."""
    forum = get_forum(record.votes[STATUTES].id)
    clerk = record.world.staff(RECORDS)
    first, second = list_amendments(forum.motion.id)
    accept_amendment(clerk, forum, first)
    withdraw_amendment(record.world.delegate("M15"), forum, second)
    (said,) = list_comments(forum.motion.id)
    dispose_comment(clerk, forum, said, disposition=LATER, reason="They can apply once the class exists.")
