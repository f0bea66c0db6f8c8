"""A state machine: whatever happens to a standard, voters saw what is adopted, and nothing ends unless a page said so.

The model knows each clause by its subject, which is in its words and never changes, while Govern has to find it again.
"""

import random
import re
from contextlib import ExitStack
from typing import NamedTuple

import pytest
from lxml import html

from govern.extensions import db
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import group_versions
from govern.voting.discussion.models import Amendment, Comment
from tests.support.documents import care_code, shown_document
from tests.support.pages import figures_in, has
from tests.support.revisions import Story

pytestmark = pytest.mark.ci

SUBJECTS = (
    "hand patients over to another provider for aftercare",
    "send discharge letters home during the Handover Period",
    "sterilise all surgical instruments after use",
    "acknowledge complaints from relatives in writing",
    "replace bed linen and towels on request",
    "report infections among staff or visitors",
)
MANNERS = ("duly", "properly", "carefully")
STEPS = ("comment", "amend", "amend", "propose", "upload", "upload", "withdraw", "vote")


class Duty(NamedTuple):
    manner: str
    days: int


def sentence(subject, duty):
    return f"Members must {duty.manner} {subject} within {duty.days} days."


def numbered(duties):
    return {f"1.{number}": subject for number, subject in enumerate(duties, 1)}


def write(duties, hours):
    clauses = [f"{code} {sentence(subject, duties[subject])}" for code, subject in numbered(duties).items()]
    return "\n\n".join(
        ["# Code", "## 1. Care", *clauses, "## 2. Definitions", f'"Handover Period" means {hours} hours.']
    )


class Machine:
    def __init__(self, stack, seed):
        self.random = random.Random(seed)  # noqa: S311 - seeded on purpose
        self.figures = iter(range(100, 1000))
        self.duties = dict.fromkeys(SUBJECTS[:4], Duty("duly", 10))
        self.hours = 72
        self.story = Story(stack, write(self.duties, self.hours))
        self.story.edit("1.1", partner_categories="SOC")
        self.story.adopt()
        self.begin_edition()

    def begin_edition(self):
        self.story.comply()
        self.in_force = dict(self.duties)
        self.hours_in_force = self.hours
        self.committees_file = dict(self.duties)
        self.wording_only = {}
        self.adopted = {}
        self.undone = set()
        self.undecided = {}
        self.comments = {}
        self.story.begin_edition()
        self.story.announce()

    def code_of(self, subject):
        return next(code for code, other in numbered(self.duties).items() if other == subject)

    def comment(self):
        subject = self.random.choice(list(self.duties))
        self.comments[self.story.comment(self.code_of(subject))] = subject

    def amend(self, *, accept=True):
        free = [each for each in self.duties if each not in {*self.adopted, *self.undecided, *self.undone}]
        if not free:
            return
        subject = self.random.choice(free)
        duty = self.duties[subject]._replace(days=next(self.figures))
        code = self.code_of(subject)
        key = self.story.amend(code, f"{code} {sentence(subject, duty)}", accept=accept)
        if accept:
            self.duties[subject] = duty
            self.adopted[subject] = key
            self.wording_only.pop(subject, None)
        else:
            self.undecided[subject] = key

    def propose(self):
        self.amend(accept=False)

    def revise_file(self):
        """The committee works on in its own file, which has none of the amendments."""
        duties = list(self.committees_file.items())
        at = self.random.randrange(len(duties))
        duties[at] = (duties[at][0], duties[at][1]._replace(manner=self.random.choice(MANNERS)))
        subject = self.random.choice(SUBJECTS[2:])
        if subject not in self.committees_file and subject not in self.in_force:
            duties.insert(self.random.randrange(len(duties)), (subject, Duty("duly", 10)))
        elif subject not in self.adopted:
            duties = [each for each in duties if each[0] != subject]
        if self.random.random() < 0.3:
            self.hours = next(self.figures)
            self.wording_only.pop(SUBJECTS[1], None)
        self.committees_file = dict(duties)

    def upload(self):
        self.revise_file()
        revised = dict(self.committees_file)
        self.story.upload(write(revised, self.hours))
        self.check()
        page = html.fromstring(self.story.page().text)
        assert set(map(int, page.xpath("//input[@name='threatened']/@value"))) == set(self.adopted.values())
        answers = {}
        for subject, key in list(self.adopted.items()):
            answers[f"amendment-{key}"] = self.random.choice(("keep", "undo"))
            if answers[f"amendment-{key}"] == "keep":
                revised[subject] = revised[subject]._replace(days=self.duties[subject].days)
            else:
                self.undone.add(subject)
                del self.adopted[subject]
        lapsing = set(map(int, page.xpath("//input[@name='lapsing']/@value")))
        assert lapsing == {key for each, key in self.undecided.items() if revised.get(each) != self.duties[each]}
        self.undecided = {subject: key for subject, key in self.undecided.items() if key not in lapsing}
        self.comments = {key: subject for key, subject in self.comments.items() if subject in revised}
        self.wording_only = {
            subject: duty for subject, duty in self.wording_only.items() if revised.get(subject) == duty
        }
        self.duties = revised
        self.story.save(**answers)
        self.mark()
        if not self.story.course.vote.announced_at:
            self.story.announce()

    def mark(self):
        for subject, duty in self.duties.items():
            old = self.in_force.get(subject)
            if old and old != duty and old.days == duty.days and self.random.random() < 0.6:
                self.story.save(**{self.story.field("mark", self.code_of(subject)): "keep"})
                self.wording_only[subject] = duty

    def settle_undecided(self):
        for key in self.undecided.values():
            self.story.press(f"{self.story.vote}/amendments/{key}/withdraw", reason="Overtaken")
        self.undecided = {}

    def withdraw(self):
        self.settle_undecided()
        if self.random.random() < 0.5:
            self.story.open()
        self.story.press(f"{self.story.vote}/withdraw", reason="A typo")
        self.story.press("/standards/CARE/drafts", again="y")
        self.story.announce()
        self.comments = {}

    def keeps_answers(self, subject):
        has_new_meaning = subject == SUBJECTS[1] and self.hours != self.hours_in_force
        is_same = self.duties.get(subject) == self.in_force.get(subject) and not has_new_meaning
        return is_same or subject in self.wording_only

    def vote(self):
        self.settle_undecided()
        page = self.story.page()
        said_to_end = int(figures_in(page, "stakes")[0]) if has(page, "stakes") else 0
        assert said_to_end == sum(not self.keeps_answers(subject) for subject in self.in_force)
        self.story.open()
        ballot = self.story.member.get(self.story.vote)
        assert ballot.text.count("data-undone") == len(self.undone)
        rows = html.fromstring(ballot.text).xpath("//*[@id='since-edition']/*[@data-change]")
        ended = " ".join(
            row.text_content() for row in rows if re.search("Answer again|New|Deleted", row[0].text_content())
        )
        for subject in self.in_force | self.duties:
            assert (subject in ended) != self.keeps_answers(subject), subject
        self.story.carry()
        lines = self.story.lines()
        assert list(lines) == list(numbered(self.duties))
        for code, subject in numbered(self.duties).items():
            assert lines[code].clause.words == sentence(subject, self.duties[subject])
            assert lines[code].clause.words in ballot.text
            expected = ("shown", True) if self.keeps_answers(subject) else ("open", False)
            assert (lines[code].state, bool(lines[code].proofs)) == expected, subject
        self.begin_edition()

    def check(self):
        assert self.story.words == {
            code: sentence(each, self.duties[each]) for code, each in numbered(self.duties).items()
        }
        for key, subject in self.comments.items():
            assert db.session.get(Comment, key).clause_key == self.code_of(subject)
        for subject, key in self.undecided.items():
            amendment = db.session.get(Amendment, key)
            assert (amendment.state, amendment.clause_key) == ("proposed", self.code_of(subject))


@pytest.mark.parametrize("seed", range(2))
@pytest.mark.sweep  # test_revising.py proves each of these steps once
def test_nothing_is_lost_on_the_way(lite_app, at_d, seed):
    with ExitStack() as stack:
        machine = Machine(stack, seed)
        for step in [*machine.random.sample(STEPS * 2, k=2 * len(STEPS)), "vote"]:
            getattr(machine, step)()
            machine.check()
        assert machine.story.course.edition.label == "1.4"


class DocumentMachine:
    """The same for a standard that is a file. The model knows the file, its amendments, and what members answered."""

    def __init__(self, stack, seed):
        self.random = random.Random(seed)  # noqa: S311 - seeded on purpose
        self.figures = iter(range(100, 1000))
        self.files = [care_code()]
        self.file = self.files[0]
        self.in_force = (None, [])
        self.was_whole = self.is_whole = True
        self.amendments = []
        self.story = Story(stack, document=self.file)
        self.story.announce()

    @property
    def standing(self):
        """The amendments to the file in force stay for as long as that file does."""
        old_file, old_amendments = self.in_force
        return [*(old_amendments if self.file == old_file else []), *self.amendments]

    def amend(self):
        what = f"Within {next(self.figures)} hours"
        self.story.amend_document("1.1", what)
        self.amendments.append(f"1.1: {what}")

    def confirm(self):
        self.check()
        if self.random.random() < 0.3:
            self.amend()
        self.story.save()

    def upload(self):
        self.files.append(care_code(hours=next(self.figures)))
        revised = self.random.choice(self.files[-3:])
        self.story.bring(revised)
        self.confirm()
        self.file = revised

    def discard(self):
        self.story.bring(care_code(hours=next(self.figures)))
        self.story.press(f"{self.story.draft}/discard")

    def switch(self):
        self.story.press(f"{self.story.draft}/answering", **({"checklist": "y"} if self.is_whole else {}))
        self.confirm()
        self.is_whole = not self.is_whole

    def withdraw(self):
        if self.random.random() < 0.5:
            self.story.open()
        self.story.press(f"{self.story.vote}/withdraw", reason="A typo")
        self.story.press("/standards/CARE/drafts", again="y")

    def vote(self):
        self.story.open()
        self.check()
        self.story.carry()
        assert shown_document(self.story.member, "/standards/CARE")[1:] == (self.file, self.standing)
        assert (list(self.story.lines()) == ["1"]) == self.is_whole
        if self.is_whole or self.was_whole:
            keeps_answer = self.is_whole and self.was_whole and self.in_force == (self.file, self.standing)
            assert set(self.story.states().values()) == {"shown" if keeps_answer else "open"}
        self.story.comply()
        self.in_force = (self.file, self.standing)
        self.was_whole = self.is_whole
        self.amendments = []
        self.story.begin_edition()

    def check(self):
        if self.story.course.vote is None or not self.story.course.vote.announced_at:
            if self.story.course.vote is None or not self.story.course.vote.opens_at:
                self.story.announce()
        assert shown_document(self.story.member, self.story.vote)[1:] == (self.file, self.standing)
        papers = db.session.scalars(db.select(Attachment).filter_by(on_kind="motion", on_id=self.story.motion.id))
        assert len(group_versions(papers)[self.story.motion.id]) == 1


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.slow
@pytest.mark.repeats("seed")
def test_what_is_adopted_is_the_file_and_the_amendments_that_voters_were_shown(lite_app, at_d, seed):
    steps = ("amend", "amend", "upload", "upload", "upload", "discard", "switch", "switch", "withdraw", "vote", "vote")
    with ExitStack() as stack:
        machine = DocumentMachine(stack, seed)
        for step in [*machine.random.sample(steps, k=len(steps)), "vote"]:
            machine.story.wait(minutes=1)
            getattr(machine, step)()
            machine.check()
        assert machine.story.course.edition.label == "1.3"
