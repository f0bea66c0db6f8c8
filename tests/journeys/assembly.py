"""What the secretariat prepares in the weeks before the annual assembly, and the members who have no window."""

from contextlib import contextmanager
from datetime import date, timedelta

from govern import database
from govern.budgets.actions.drafts import save_draft
from govern.demo.people import ORGANISATIONS
from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.actions.proxies import give_proxy
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.votes import find_open_vote
from govern.meetings.rules.lifecycle import ItemKind
from govern.people.accounts.models import User
from govern.people.bodies.actions.bodies import change_rules
from govern.people.bodies.models import Body
from govern.people.interests.actions import confirm
from govern.people.members.models import Member
from govern.standards.actions.editions import draft_edition, move_edition
from govern.standards.actions.standards import found_standard
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.bylaws.rules.patterns import ORDINARY
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.queries.contests import get_contest, list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Standing
from govern.voting.proxies.actions.casting import mark_by_proxy
from govern.voting.secret_ballots.actions.casting import seal_ballot
from govern.voting.secret_ballots.actions.keys import derive_key, name_holders, set_passphrase
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Proxy
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support.secrecy import PASSPHRASE

DELEGATES = {each.code: each.delegate for each in ORGANISATIONS}
PRESENT = ("M06", "M01", "M02", "M03", "M04", "M05", "M07", "M08")
REPRESENTED = {"M10": "M01", "M11": "M02", "M12": "M03"}
"""The member that stays away, and the one whose delegate holds its proxy."""
COLLEAGUE = "Vasco Teles"
CANDIDATES = (DELEGATES["M02"], COLLEAGUE, DELEGATES["M04"], DELEGATES["M05"], DELEGATES["M07"])
"""The first two act for one member."""
STANDARD = "N-01 MUST Every guest is called within 48 hours after leaving. [fills a gap: no law]\nWhy: To help."


def _one(table, **like):
    return db.session.scalars(db.select(table).filter_by(**like)).one()


def _delegate(code):
    member = _one(Member, code=code)
    return factories.actor_of(
        _one(User, name=DELEGATES[code]), Capacity.MEMBER, Role.DELEGATE, member_id=member.id, label=member.name
    )


@contextmanager
def _as_secretary(house):
    with house.app.app_context():
        database.set_mode(database.WRITE)
        yield factories.actor_of(_one(User, name="Petra Lund"), Capacity.STAFF, Role.SECRETARIAT)
        db.session.commit()


def _adopt(staff, code, **terms):
    """A rule with proxies, and a second call after half an hour."""
    terms = Terms(proxies=1, second_call=SecondCall(after_days=0, after_minutes=30), **terms)
    given = ("Statutes", date(2020, 1, 1))
    draft = ProfileDraft(code, code.title(), _one(Body, code="GA"), ORDINARY, "heads", 14, 0, *given, terms=terms)
    return store_version(staff, draft)


def prepare_votes(house, meeting, year):
    """A standard, the budget and the election, under items 2 to 4."""
    with _as_secretary(house) as staff:
        _adopt(staff, "ordinary-assembly")
        rules = [_adopt(staff, f"{purpose}-assembly", purpose=purpose) for purpose in ("standard", "budget")]
        standard = found_standard(staff, code="CALLS", title="Follow-up calls")
        edition = draft_edition(staff, standard, label="1.0", text=STANDARD)
        lines = [SubjectDraft("budget_line", "L1", "Secretariat", 3_800_000)]
        motions = (
            move_edition(staff, standard, edition, mover="Standards committee"),
            save_draft(staff, year, None, text="The assembly adopts the budget.", mover="Board", subjects=lines),
        )
        votes = [prepare_vote(staff, motion, rule) for motion, rule in zip(motions, rules, strict=True)]
        votes.append(_prepare_election(staff))
        for item, vote in zip(list_items(meeting)[1:], votes, strict=False):
            attach_vote(staff, item, vote.id)


def _prepare_election(staff):
    board = _one(Body, code="BOARD")
    change_rules(staff, board, most_seats=1, term_months=0, stays=False)
    factories.delegate(_one(Member, code="M02"), COLLEAGUE, Role.ALTERNATE)
    options = [OptionDraft(name, user_id=_one(User, name=name).id) for name in CANDIDATES]
    draft = ContestDraft(OptionKind.PERSONS, Method.APPROVAL, options, seats=2, most=2, body_id=board.id)
    motion = draft_motion(staff, title="Two board seats", text="For two years.", mover="Board", subjects=())
    rule = _adopt(staff, "elections", purpose="election", secrecy="secret", majority="valid")
    vote = prepare_contest(staff, motion, rule, draft)
    for option in list_options(vote.id):
        answer_nomination(staff, option, Standing.ACCEPTED)
    name_holders(staff, vote, [staff.user_id], needed=1)
    set_passphrase(staff, vote, derive_key(PASSPHRASE))
    return vote


def enter_proxies(house, meeting):
    """Three came by post; whoever comes has confirmed its interests."""
    with _as_secretary(house) as staff:
        for code, holder in REPRESENTED.items():
            given = {"member_id": _one(Member, code=code).id, "holder": _one(User, name=DELEGATES[holder])}
            give_proxy(staff, get_meeting(meeting), paper="Letter", **given)
        for code in PRESENT:
            confirm(_delegate(code))


def cast_the_others(house, meeting, ballots):
    """The ten ballots beside that of the first member, each with the names that it marks."""
    with _as_secretary(house):
        vote = find_open_vote(meeting).Vote.id
        labels = get_contest(vote).paper.labels
        for code, names in zip((*PRESENT[1:], *REPRESENTED), ballots, strict=True):
            content = {"approve": sorted(labels.index(name) + 1 for name in names)}
            if code in REPRESENTED:
                proxy = _one(Proxy, meeting_id=meeting, member_id=_one(Member, code=code).id)
                mark_by_proxy(_delegate(REPRESENTED[code]), vote, proxy, content)
            else:
                seal_ballot(_delegate(code), vote, content)


def call_open_election(house, starts_at, statutes):
    """An assembly that elects an auditor from all delegates, of whom Miguel has not answered, and votes on statutes."""
    with _as_secretary(house) as staff:
        times = {"starts_at": starts_at, "ends_at": starts_at + timedelta(hours=2)}
        meeting = plan_meeting(staff, _one(Body, code="GA"), title="Assembly", place="Hall", **times)
        options = [OptionDraft(name, user_id=_one(User, name=name).id) for name in DELEGATES.values()]
        motion = draft_motion(staff, title="Auditor", text="For two years.", mover="Board", subjects=())
        draft = ContestDraft(OptionKind.PERSONS, Method.PLURALITY, options)
        election = prepare_contest(staff, motion, _adopt(staff, "elections", purpose="election"), draft)
        for option in list_options(election.id):
            if option.label != "Miguel Sarmento":
                answer_nomination(staff, option, Standing.ACCEPTED)
        motion = draft_motion(staff, title="New articles", text=statutes, mover="Board", subjects=())
        for title, vote in (
            ("Election", election),
            ("Articles", prepare_vote(staff, motion, _adopt(staff, "articles"))),
        ):
            add_item(staff, meeting, title=title, kind=ItemKind.DECISION, vote_id=vote.id)
        call_meeting(staff, meeting)
        return meeting.id
