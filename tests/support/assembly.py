"""An assembly of nine members with proxies and a second call, and the secretary who presses its pages."""

from datetime import date, timedelta

import lxml.html

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.approval import approve
from govern.meetings.actions.attendance import end_meeting, mark_attendee, mark_rest
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.revisions import send_corrections
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_item, get_meeting, list_items
from govern.meetings.queries.votes import list_votes
from govern.meetings.rules.lifecycle import ItemKind, Mark, Presence
from govern.overview.mails import tell_results
from govern.people.members.models import Member
from govern.services.audit.actions import seal
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.discussion.actions.amendments import propose_amendment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from tests.support import factories as make
from tests.support.meetings import START, found, plan
from tests.support.room import SWAP

NAMES = ("hana", "owen", "grace", "dora", "emil", "fay", "gil", "ines", "jon")
HALF = {"count": "heads", "comparison": "more_than"}
RULE = {
    "criteria": [HALF | {"name": "Members", "base": "cast", "threshold": "1/2"}],
    "quorum": [HALF | {"share": "1/2"}],
}
ORDINARY = Terms(proxies=1, second_call=SecondCall(after_days=0, after_minutes=30))
AGENDA = {
    "Welcome": "",
    "Accounts 2026": "2.1 Approval of the accounts\n2.2 Discharge of the board",
    "Opening hours": "",
    "Change of the statutes": "",
    "Any other business": "",
}


class Assembly:
    """Five of nine make the quorum; the rule for statutes allows two proxies and has no second call."""

    def __init__(self, app):
        self.app, self.house, self.now = app, found(), START
        care = db.session.get_one(Member, self.house.members["M01"]).category
        for number, name in enumerate(NAMES[3:], 4):
            member = make.member(care, f"M0{number}", f"Clinic M0{number}")
            person = make.delegate(member, name.title())
            self.house.members[member.code], self.house.people[name] = member.id, person.id
            acts_for = {"member_id": member.id, "label": member.name}
            self.house.capacities[name] = make.actor_of(person, Capacity.MEMBER, Role.DELEGATE, **acts_for)
        self.ordinary, self.statutes = (
            self.adopt("ordinary", ORDINARY),
            self.adopt("statutes", Terms("statutes", proxies=2)),
        )
        agenda = [(title, ItemKind.DISCUSSION, purpose) for title, purpose in AGENDA.items()]
        self.key = plan(self.house, self.house.assembly, agenda=agenda, title="Annual assembly").id
        self.items = [item.id for item in list_items(self.key)]
        self.page, self.staff = f"/meetings/{self.key}", app.test_client().as_user(self.house.people["petra"])

    @property
    def meeting(self):
        return get_meeting(self.key)

    def adopt(self, code, terms, review_days=0):
        given = {
            "counting": "heads",
            "opening_days": 14,
            "review_days": review_days,
            "source": "Statutes",
            "terms": terms,
        }
        draft = ProfileDraft(
            code=code, name=code.title(), body=self.house.assembly, rule=RULE, in_force_from=date(2020, 1, 1), **given
        )
        return store_version(self.house["staff"], draft).id

    def prepare(self, position, title, text, rule=None, subjects=()):
        """A vote under an item; returns its key."""
        motion = draft_motion(self.house["staff"], title=title, text=text, mover="Board", subjects=subjects)
        vote = prepare_vote(self.house["staff"], motion, get_profile(rule or self.ordinary))
        attach_vote(self.house["staff"], self.item(position), vote.id)
        return vote.id

    def item(self, position):
        return get_item(self.items[position - 1])

    def votes(self, position):
        db.session.expire_all()
        return list_votes(self.item(position))

    def call(self):
        with clock.frozen_at(START - timedelta(days=10)):
            call_meeting(self.house["staff"], self.meeting)
        db.session.commit()

    def at(self, minutes=1):
        self.now += timedelta(minutes=minutes)
        return clock.frozen_at(self.now)

    def mark(self, *names, made=Mark.HERE):
        with self.at(0):
            for line in list_attendance(self.key):
                if line.name.lower() in names:
                    mark_attendee(self.house["staff"], line, made)
            db.session.commit()

    def client(self, name):
        return self.app.test_client().as_user(self.house.people[name], f"member:{self.house[name].member_id}")

    def get(self, path, client=None, **given):
        with self.at(0):
            return (client or self.staff).get(path.replace("~", self.page), **given)

    def post(self, path, client=None, **data):
        with self.at():
            return (client or self.staff).post(path.replace("~", self.page), data=data)

    def block(self, position):
        """The votes of an item on the secretary's page."""
        page = lxml.html.fromstring(self.get("~/minutes/edit").text)
        return lxml.html.tostring(page.get_element_by_id(f"ballot-{self.items[position - 1]}"), encoding="unicode")

    def press(self, block, *labels, **typed):
        """Press links and buttons one after the other as htmx does; ``typed`` goes with the last, without prefix."""
        for label in labels:
            tree = lxml.html.fromstring(f"<main>{block}</main>")
            pressed = next(each for each in tree.iter("a", "button") if each.text_content().strip() == label)
            if pressed.tag == "a":
                block = self.get(pressed.get("href"), headers=SWAP).text
                continue
            form = next(pressed.iterancestors("form"))
            sent = dict(form.form_values()) | (
                {pressed.get("name"): pressed.get("value")} if pressed.get("name") else {}
            )
            for name, value in typed.items() if label == labels[-1] else ():
                sent[next(key for key in form.inputs.keys() if key.endswith(name))] = value  # noqa: SIM118 - no dict
            with self.at():
                answer = self.staff.post(form.action, data=sent, headers=SWAP)
            block = self.get(answer.location, headers=SWAP).text if answer.status_code == 303 else answer.text
        return block

    def adopt_by_hands(self, block):
        """From the form that opens a vote to its result."""
        return self.press(block, "Show of hands", "Mark the rest in favour", "Close and count")

    def amend(self, vote_id, place, words):
        """Propose other words for the clause at this place, counted from 0."""
        forum = get_forum(vote_id)
        clause = texts.split(forum.motion.text)[place]
        with self.at():
            propose_amendment(self.house["hana"], forum, clause_key=clause.key, new_text=words, reason="Better.")
        db.session.commit()

    def count(self, position, button, yes, no, **typed):
        """Press a button under an item, and close the show of hands with these totals."""
        counting = self.press(self.block(position), button, "Show of hands", **typed)
        return self.press(counting, "Close with these totals", yes=yes, no=no, abstain=0)

    def work(self):
        """What the worker does about results."""
        with self.at():
            seal()
            tell_results()
        db.session.commit()

    def read(self, address, client=None):
        """The words of a page."""
        page = self.get(address, client)
        assert page.status_code == 200, address
        return " ".join(lxml.html.fromstring(page.text).text_content().split())

    def correct(self, position, vote_id, **typed):
        """Send the form that corrects a count, as it was shown but for ``typed``."""
        address = f"/meetings/items/{self.items[position - 1]}/ballot/correction?vote={vote_id}"
        forms = lxml.html.fromstring(self.get(address).text).forms
        shown = next((dict(form.form_values()) for form in forms if form.action == address), {})
        return self.post(address, **shown | {"reason": "A hand was missed."} | typed)

    def circulate(self):
        staff = self.house["staff"]
        with self.at():
            mark_rest(staff, self.meeting, Presence.ABSENT)
            for position in range(1, 6):
                write_minute(staff, self.item(position), "Noted.")
            if not self.meeting.is_over:
                end_meeting(staff, self.meeting)
            circulate(staff, self.meeting)
        db.session.commit()

    def approve(self):
        if self.meeting.has_unsent_changes:
            with clock.frozen_at(self.meeting.revised_at):
                send_corrections(self.house["staff"], self.meeting)
        with self.at(11 * 24 * 60):
            approve(self.house["staff"], self.meeting)
        db.session.commit()
