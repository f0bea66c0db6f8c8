"""Two votes that are decided, the ministries' answers to them, and three that are open."""

from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from govern.demo import budget
from govern.demo.bylaws import BYLAWS
from govern.demo.people import HEALTH_LIAISON, ORGANISATIONS, RECORDS, TOURISM_DEPUTY, TOURISM_LIAISON
from govern.demo.record import Record
from govern.demo.standards import move_welcome_code
from govern.reviews.actions.letters import add_letter
from govern.reviews.actions.telling import note_letter_sent
from govern.reviews.queries.reviews import group_lines, lines_of
from govern.reviews.rules.clock import Ground
from govern.reviews.rules.letters import LetterDraft, LetterKind
from govern.services.cluster.actions import confirm_statutes
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import announce_vote, prepare_vote
from govern.voting.votes.models import Motion
from govern.voting.votes.rules.lifecycle import Choice

REVIEW_DAYS = 15
OBJECTION_TO_FAIRS = LetterDraft(
    LetterKind.OBJECTS,
    text="Award the visits and stands by an open call.\n\nTwo members supply what this line buys.",
    ground=Ground.EQUAL_ACCESS,
)
QUESTION_ON_FAIRS = LetterDraft(LetterKind.ASKS, text="May suppliers that are not members bid in the open call?")
REPLY_ON_FAIRS = LetterDraft(
    LetterKind.REPLIES, text="Yes. The call will be public, and a member that bids will not judge the bids."
)
CLOSING_HOUR = 17
RESOLUTIONS = {"M20": "City council 2026/118"}
EVERYBODY = tuple(o.code for o in ORGANISATIONS if o.code != "M19")
Ballots = dict[str, Choice]


def ballots_of(yes: str, no: str = "", abstain: str = "") -> Ballots:
    """Codes separated by spaces."""
    told = dict.fromkeys(no.split(), Choice.NO) | dict.fromkeys(abstain.split(), Choice.ABSTAIN)
    return told | dict.fromkeys(yes.split(), Choice.YES)


def all_but(absent: str, no: str, abstain: str = "") -> Ballots:
    """Everybody in good standing says yes, except those named."""
    silent = set(absent.split()) | set(no.split()) | set(abstain.split())
    return ballots_of(" ".join(code for code in EVERYBODY if code not in silent), no, abstain)


# The delegate whom the sign-in page offers has not voted yet in those that are open.
BALLOTS = {
    "budget": all_but(absent="M22", no="M02 M04 M09 M15", abstain="M11") | ballots_of("M19"),
    "fairs": all_but(absent="M09 M12 M23 M17 M18", no="M15 M02", abstain="M03"),
    "standard": ballots_of("M01 M02 M03 M05 M10 M13 M14 M17 M20 M21 M23", no="M07"),
    "next budget": ballots_of("M01 M03 M05 M10 M13 M14 M20 M23", no="M15"),
    "welcome": ballots_of("M01 M13"),
}


def plan(record: Record) -> None:
    line = record.world.timeline
    year = line.budget_year
    adopted = line.budget_adopted
    line.add_on(-320, 10, lambda: adopt_bylaws(record))
    line.add_on(-310, 10, lambda: budget.note_limits(record))

    line.add_on(adopted - 14, 9, lambda: _prepare(record, "budget", budget.draft_budget(record, year, budget.LINES)))
    _plan_vote(record, "budget", opens=adopted - 14, closes=adopted)
    line.add_on(adopted + 7, 14, lambda: _agree(record, HEALTH_LIAISON, "health", "L5"))
    line.add_on(adopted + 9, 15, lambda: _object_to_fairs(record))
    # The liaison has an interest in this line, so her letter leaves it to her deputy.
    line.add_on(adopted + 9, 16, lambda: _agree(record, TOURISM_DEPUTY, "tourism", "L4"))

    title = "Trade fairs: choose the suppliers by open call"
    line.add_on(-18, 9, lambda: _prepare(record, "fairs", budget.replace_line_3(record, title)))
    _plan_vote(record, "fairs", opens=-18, closes=-4)
    next_day = line.working((line.on(-4) - line.day).days + 1)
    line.add(line.at(next_day, 11), lambda: _ask_about_fairs(record))
    line.add(line.at(next_day, 15), lambda: _reply_about_fairs(record))

    _plan_vote(record, "standard", opens=-7, closes=7)
    line.add_on(
        -5, 9, lambda: _prepare(record, "next budget", budget.draft_budget(record, year + 1, budget.NEXT_LINES))
    )
    _plan_vote(record, "next budget", opens=-5, closes=9)
    line.add_on(-75, 9, lambda: _announce_welcome_code(record))
    _plan_vote(record, "welcome", opens=-2, closes=14)


def _plan_vote(record: Record, name: str, *, opens: int, closes: int) -> None:
    """Open a prepared vote, spread its ballots over the days that have passed, and declare it if it has closed."""
    line = record.world.timeline
    closes_at = line.at(line.on(closes), CLOSING_HOUR)
    line.add_on(opens, 10, lambda: _open(record, name, closes_at))
    days = min(closes, 0) - opens
    for place, code in enumerate(BALLOTS[name]):
        day = line.on(opens + place % days)
        line.add(line.at(day, 11) + timedelta(minutes=13 * place), partial(_cast, record, name, code))
    if closes < 0:
        line.add(closes_at + timedelta(minutes=5), lambda: _declare(record, name))


def _prepare(record: Record, name: str, motion: Motion) -> None:
    record.votes[name] = prepare_vote(record.world.staff(RECORDS), motion, record.profiles["budget"])


def _announce_welcome_code(record: Record) -> None:
    clerk = record.world.staff(RECORDS)
    record.votes["welcome"] = prepare_vote(clerk, move_welcome_code(record.world), record.profiles["standard"])
    announce_vote(clerk, record.votes["welcome"], by_mail=False)


def _open(record: Record, name: str, closes_at: datetime) -> None:
    clerk = record.world.staff(RECORDS)
    open_vote(clerk, record.votes[name], closes_at=closes_at, competition_confirmed_by=clerk.signature)


def _cast(record: Record, name: str, code: str) -> None:
    voter = record.world.delegate(code)
    cast_by_key(voter, record.votes[name].id, BALLOTS[name][code], mandate=RESOLUTIONS.get(code, ""))


def _declare(record: Record, name: str) -> None:
    record.decisions[name] = declare(record.world.staff(RECORDS), record.votes[name])
    write_to_departments(record, name)


def adopt_bylaws(record: Record) -> None:
    confirm_statutes(record.world.staff())
    for code, bylaw in BYLAWS.items():
        record.profiles[code] = store_version(
            record.world.staff(),
            ProfileDraft(
                code=code,
                name=bylaw.name,
                body=record.world.bodies[bylaw.body],
                rule=bylaw.rule,
                counting=bylaw.counting,
                opening_days=14,
                review_days=REVIEW_DAYS,
                source=bylaw.source,
                in_force_from=record.world.timeline.on(-320),
                mandate_days=bylaw.mandate_days,
                terms=bylaw.terms,
            ),
        )


def write_to_departments(record: Record, name: str) -> None:
    """Start the days of a decision's reviews by letter, because no mail server takes part in the story."""
    for review in group_lines(lines_of(record.decisions[name].id)):
        note_letter_sent(record.world.staff(RECORDS), review.id, "To the director's office, by hand")


def _agree(record: Record, name: str, department: str, code: str) -> None:
    line_id = record.review("budget", department, code).id
    add_letter(record.world.liaison(department, name), line_id, LetterDraft(LetterKind.AGREES, line_ids=[line_id]))


def _object_to_fairs(record: Record) -> None:
    fairs = record.review("budget", "tourism", "L3")
    liaison = record.world.liaison("tourism", TOURISM_LIAISON)
    add_letter(liaison, fairs.id, replace(OBJECTION_TO_FAIRS, line_ids=[fairs.id]))


def _ask_about_fairs(record: Record) -> None:
    review = record.review("fairs", "tourism", "L3")
    add_letter(record.world.liaison("tourism", TOURISM_LIAISON), review.id, QUESTION_ON_FAIRS)


def _reply_about_fairs(record: Record) -> None:
    review = record.review("fairs", "tourism", "L3")
    add_letter(record.world.staff(RECORDS), review.id, REPLY_ON_FAIRS)
    write_to_departments(record, "fairs")
