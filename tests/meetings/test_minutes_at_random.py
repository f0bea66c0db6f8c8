"""A meeting starts late, miscounts, has its documents replaced, and is written up days later.

The test keeps its own books. After every step the minutes, the register, the certificates and the emails must say
what the books say.
"""

import re
from collections import Counter
from dataclasses import dataclass, field, replace
from datetime import timedelta
from io import BytesIO
from random import Random

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.texts import in_fours
from govern.meetings.actions import voting
from govern.people.accounts.queries.people import get_user
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import find_place
from govern.services.audit.signals import checks
from govern.voting.discussion.models import Amendment
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.lifecycle import Room
from govern.voting.votes.rules.room import Numbers
from tests.support import decided, edits
from tests.support.assembly import NAMES, ORDINARY, Assembly
from tests.support.edits import post_seen
from tests.support.factories import ZONE
from tests.support.meetings import START, mails
from tests.support.pages import refusal

pytestmark = pytest.mark.ci

ARTICLES = b"The assets go to a charity."
NUMBER = re.compile(r"\b2026-\d{3}\b")


@dataclass
class Entry:
    """A decision as the books have it. ``counts``: (for, against), first as declared, then as corrected."""

    words: str
    counts: list
    vote_id: int | None = None
    annulled: bool = False
    told: bool = False
    writers: set = field(default_factory=set)

    @property
    def outcome(self):
        yes, no = self.counts[0]
        return "Adopted" if yes > no else "Rejected"

    @property
    def figures(self):
        return [f"{yes} for, {no} against" for yes, no in self.counts]


def words_in(element):
    return " ".join(" ".join(element.itertext()).split())


class Books:
    def __init__(self, app, seed):
        self.hall = hall = Assembly(app)
        self.staff = hall.house["staff"]
        self.random = Random(seed)  # noqa: S311 - no secret
        self.clients = {"petra": hall.staff, "hana": hall.client("hana")}
        self.clients["irene"] = app.test_client().as_user(hall.house.people["irene"])
        self.reader = get_user(hall.house.people["hana"]).email
        self.arrivals = {}
        self.opened_at = START
        self.register = {}
        self.drafts = {}
        self.waiting = {}
        self.is_replaced = False
        self.seen = Counter()
        strict = hall.adopt("strict", replace(ORDINARY, notice_days=7))
        for number in range(4):
            words = f"Article {number} is as attached."
            vote_id = hall.prepare(4, f"Article {number}", words, strict)
            place = find_place("motion", get_vote(vote_id).motion_id)
            add_papers(self.staff, place, [Upload("articles.txt", ARTICLES)], title="Articles")
            self.waiting[vote_id] = words
        hall.call()

    def enter(self, entry):
        self.register[f"2026-{len(self.register) + 1:03}"] = entry

    def split(self, voters):
        yes = self.random.randint(1, voters)
        return yes, voters - yes

    def count(self, vote, **why):
        item = self.hall.item(4)
        vote = voting.put_to_vote(self.staff, item, Room.HANDS, vote, **why)
        hands = self.split(len(self.arrivals))
        voting.close_vote(self.staff, item, vote, numbers=Numbers(*hands, 0))
        return vote.id, hands

    def arrive(self, people=1):
        for name in NAMES[len(self.arrivals) :][:people]:
            self.hall.mark(name)
            self.arrivals[name] = START if self.hall.meeting.is_over else self.hall.now

    def open_late(self):
        self.hall.at(15)
        self.arrive(3)
        self.hall.mark("irene")
        self.hall.post("~/open")
        self.opened_at = self.hall.now

    def correct_opening(self):
        self.opened_at = START + timedelta(minutes=self.random.choice([5, 17]))
        self.hall.post(
            "~/times",
            opened=f"{self.opened_at.astimezone(clock.zone_of(ZONE)):%H:%M}",
            **edits.seen(self.hall, "~/times"),
        )

    def replace_document(self):
        """Put another document under the next motion, or the announced one back."""
        motion_id = get_vote(min(self.waiting)).motion_id
        paper_id = db.session.scalar(db.select(db.func.max(Attachment.id)).filter_by(on_kind="motion", on_id=motion_id))
        self.is_replaced = not self.is_replaced
        content = b"The assets go to the founders." if self.is_replaced else ARTICLES
        self.hall.post(f"/papers/{paper_id}/edit", file=(BytesIO(content), "articles.txt"), title="Articles")

    def amend(self):
        if self.is_replaced:
            return
        vote_id = min(self.waiting)
        words = f"The article applies from day {self.hall.now:%M}."
        self.hall.amend(vote_id, 0, words)
        amendment_id = db.session.scalar(db.select(db.func.max(Amendment.id)))
        step_id, _hands = self.count(
            voting.prepare_amendment(self.staff, self.hall.item(4), get_vote(vote_id), amendment_id)
        )
        _step_id, (yes, no) = self.count(get_vote(step_id), miscount="Swapped")
        if yes > no:
            self.waiting[vote_id] = words
            self.seen["amended"] += 1

    def decide(self):
        vote_id = min(self.waiting)
        if self.is_replaced:
            with pytest.raises(RuleBrokenError, match="notice"):
                self.count(get_vote(vote_id))
            db.session.rollback()
            self.seen["without notice"] += 1
            return
        entry = Entry(self.waiting.pop(vote_id), [self.count(get_vote(vote_id))[1]], vote_id)
        self.enter(entry)
        if self.random.random() < 0.5:
            entry.annulled = True
            again, hands = self.count(get_vote(vote_id), miscount="Swapped")
            self.enter(Entry(entry.words, [hands], again))
            self.seen["miscounted"] += 1

    def correct_count(self):
        standing = [entry for entry in self.register.values() if entry.vote_id and not entry.annulled]
        if not standing:
            return
        entry = self.random.choice(standing)
        yes, no = self.split(sum(entry.counts[0]))
        self.hall.correct(4, entry.vote_id, yes=yes, no=no)
        keeps_outcome = (yes > no) == (entry.outcome == "Adopted")
        if keeps_outcome and (yes, no) != entry.counts[-1] and not self.hall.meeting.approved_at:
            entry.counts.append((yes, no))
            self.seen["corrected"] += 1
        self.seen["other outcome"] += not keeps_outcome

    def write(self):
        """Type a decision under an item, or reword the one that waits."""
        entry = Entry(f"We rent room {self.hall.now:%H%M}.", [self.split(5)], writers={"petra"})
        [(yes, no)] = entry.counts
        typed = {"text": entry.words, "outcome": entry.outcome.lower(), "yes": yes, "no": no}
        key = self.seen["confirmed"] + 1
        if self.drafts:
            entry.writers.add("irene")
            answer = post_seen(self.clients["irene"], f"/meetings/decided/{key}/edit", typed)
        else:
            answer = decided.write(self.hall.staff, self.hall.items[2], **typed)
        assert answer.status_code == 303, refusal(answer)
        self.drafts[key] = entry

    def confirm(self):
        """Whoever wrote the words tries first, with the very form that the right person gets."""
        if not self.drafts:
            return
        [entry] = self.drafts.values()
        second = self.clients["hana" if "irene" in entry.writers else "irene"]
        shown = decided.offered(second, self.hall.key)
        for writer in sorted(entry.writers):
            decided.confirm(self.clients[writer], self.hall.key, shown)
            assert f"2026-{len(self.register) + 1:03}" not in self.hall.read("/decisions"), f"{writer} did it alone"
        answer = decided.confirm(second, self.hall.key, shown)
        assert answer.status_code == 303, refusal(answer)
        self.enter(self.drafts.popitem()[1])
        self.seen["confirmed"] += 1
        self.seen["edited by the chair"] += "irene" in entry.writers

    def go_home(self):
        self.hall.at(3 * 24 * 60)
        self.hall.post("~/attendance", rest="absent")

    def play(self, *moves, shuffled=False):
        for move in self.random.sample(moves, len(moves)) if shuffled else moves:
            with self.hall.at():
                move()
            db.session.commit()
            self.hall.work()
            self.check()

    def check(self):
        minutes = lxml.html.fromstring(self.hall.get("~/minutes").text)
        at_opening = sum(at <= self.opened_at for at in self.arrivals.values())
        assert re.search(rf"entitled to vote, {at_opening} were", words_in(minutes.get_element_by_id("quorum")))
        quoted = {
            found[0]: words_in(quote)
            for quote in minutes.iter("blockquote")
            if (found := NUMBER.search(words_in(quote)))
        }
        rows = lxml.html.fromstring(self.hall.get("/decisions").text).xpath("//tbody/tr")
        listed = {NUMBER.search(words_in(row))[0]: words_in(row) for row in rows}
        assert set(quoted) == set(listed) == set(self.register)
        for number, entry in self.register.items():
            assert ("In force" in listed[number]) == (entry.outcome == "Adopted" and not entry.annulled)
            expected = [entry.outcome, entry.words, *entry.figures]
            papers = [quoted[number]]
            if entry.vote_id:
                expected.append(in_fours(sha256_hex(ARTICLES)))
                papers.append(self.hall.read(f"/decisions/{number}/certificate"))
            for paper in papers:
                assert [words for words in expected if words not in paper] == []
                assert ("decision was annulled" in paper) == entry.annulled
            for paper in (*papers, listed[number]):
                assert re.findall(r"” to “(\d+ for, \d+ against)", paper) == entry.figures[1:]
        self.check_mails()

    def check_mails(self):
        assert [mail.subject for mail in mails("") if re.search("Annulled|Amendment", mail.subject)] == []
        sent = " ".join(" ".join(mail.text for mail in mails("results") if mail.to == self.reader).split())
        is_over = self.hall.now > START + timedelta(days=1)
        for number, entry in self.register.items():
            assert (f"({number})" in sent) == (is_over and not entry.annulled)
            if f"({number})" in sent and not entry.told:
                # An email has the figures of the day on which it went out.
                assert re.search(rf"{entry.outcome}: [^(]*\({number}\)\D*{entry.figures[-1]}", sent)
                assert entry.words in sent
                entry.told = True


@pytest.mark.slow
@pytest.mark.parametrize("seed", [2, pytest.param(3, marks=pytest.mark.sweep)])
def test_every_record_of_a_meeting_says_the_same(lite_app, at_d, seed):
    books = Books(lite_app, seed)
    with books.hall.at(0):
        books.arrive(3)
    books.play(books.open_late, books.replace_document, books.decide, books.replace_document)
    in_room = [books.arrive, books.amend, books.correct_count, *[books.replace_document] * 2, *[books.decide] * 3]
    books.play(*in_room, shuffled=True)
    books.play(books.go_home, books.write)
    books.play(books.arrive, books.write, books.confirm, books.correct_count, shuffled=True)
    books.play(books.hall.circulate)
    books.play(books.correct_opening, books.correct_count, books.write, shuffled=True)
    books.play(books.confirm, books.hall.approve, books.correct_count)
    with books.hall.at():
        assert [fault for check in checks.receivers() for fault in check().faults] == []
    kinds = ("without notice", "amended", "miscounted", "corrected", "other outcome", "edited by the chair")
    assert all(books.seen[kind] for kind in kinds), books.seen
