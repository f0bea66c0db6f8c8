"""A standard in the small cluster, which is drafted, discussed, adopted and revised through its pages."""

from datetime import timedelta

from lxml import html

from govern.extensions import db
from govern.kernel import clock
from govern.services.cluster.queries import today_here
from govern.standards.models import Evidence
from govern.standards.queries.commitments import find_party, open_book
from govern.standards.queries.editions import list_courses
from govern.standards.rules.clauses import read_clauses
from govern.voting.discussion.models import Amendment, Comment
from govern.voting.votes.queries.votes import get_motion
from tests.support.bills import fill, submit
from tests.support.commitments import file
from tests.support.competition import ticked_for
from tests.support.documents import as_upload
from tests.support.edits import post_seen, seen
from tests.support.online import read_english, vote_yes, work
from tests.support.pages import refusal
from tests.support.small_cluster import found_small_cluster

FIRST = """# Aftercare Code

## 1. Discharge

1.1 Members must send the discharge letter within the Handover Period.

1.2 Members must have a written agreement on aftercare.

## 2. Stay

2.1 Members must have a nurse on site at nigth.

2.2 Members must hold liability insurance of at least EUR 500,000.

## 3. Definitions

"Handover Period" means 72 hours after discharge.
"""
WITH_LINEN = FIRST.replace("2.2 Members", "2.2 Members must change bed linen daily.\n\n2.3 Members")
LOWER_COVER = "2.2 Members must hold liability insurance of at least EUR 250,000."


def newest(model):
    db.session.rollback()
    return db.session.scalars(db.select(model).order_by(model.id.desc())).first()


def rows_of(page, within):
    """The text of each changed paragraph, by its code."""
    rows = html.fromstring(page.text).xpath(f"//*[@id='{within}']//*[@data-change]")
    return {row.get("data-change"): " ".join(row.text_content().split()) for row in rows}


class Story:
    """``stack`` is an ExitStack, which holds the clock where the story has moved it."""

    def __init__(self, stack, text=FIRST, document=None):
        self.stack = stack
        self.cluster = found_small_cluster()
        read_english()
        self.delegate, self.partner = self.cluster.delegates[1:3]
        self.wait(days=0)
        if document:
            submit(self.office, "/standards/new", "standard-form", file=as_upload(document), code="CARE")
        else:
            self.office.post("/standards/new", data={"text": text, "code": "CARE"})
        self.save()

    def wait(self, days=0, minutes=0):
        self.stack.enter_context(clock.frozen_at(clock.now() + timedelta(days=days, minutes=minutes)))
        self.office = self.cluster.secretary.client()
        self.member = self.delegate.client()

    @property
    def course(self):
        db.session.rollback()
        return list_courses(today_here())[-1]

    @property
    def draft(self):
        return f"/standards/editions/{self.course.edition.id}"

    @property
    def vote(self):
        return f"/votes/{self.course.vote.id}"

    @property
    def motion(self):
        return get_motion(self.course.vote.motion_id)

    @property
    def words(self):
        return {clause.code: clause.words for clause in read_clauses(self.motion.text)}

    def page(self):
        return self.office.get(self.draft)

    def press(self, address, **fields):
        answer = self.office.post(address, data=fields)
        assert answer.status_code == 303, refusal(answer)

    def upload(self, text):
        submit(self.office, self.draft, "edition-form", text=text)

    def bring(self, document):
        submit(self.office, self.draft, "edition-form", file=as_upload(document))

    def save(self, **fields):
        submit(self.office, self.draft, "source-form", **fields)

    def field(self, name, code):
        """The name of the field "mark" or "was" of a clause."""
        tree = html.fromstring(self.page().text)
        [found] = set(
            tree.xpath(
                f"(//*[@data-change='{code}']|//label[span/b='{code}'])//input[starts-with(@name,'{name}-')]/@name"
            )
        )
        return found

    def edit(self, code, **fields):
        submit(self.office, f"{self.draft}/clause?code={code}", "paragraph-form", **fields)

    def move(self):
        _action, data = fill(self.page(), "source-form")
        answer = self.office.post(f"{self.draft}/vote", data=data)
        assert answer.status_code == 303, refusal(answer)

    def announce(self):
        if self.course.vote is None:
            self.move()
        self.press(f"{self.vote}/notice")

    def _as_member(self, address, **fields):
        [form] = html.fromstring(self.member.get(address).text).xpath("//form[.//input[@name='seen']]")
        return self.member.post(form.action, data=dict(form.form_values()) | fields)

    def comment(self, code):
        self._as_member(f"{self.vote}/comments/new?clause={code}", text="Too strict for us")
        comment_id = newest(Comment).id
        address = f"{self.vote}/comments/{comment_id}/disposition"
        self.press(address, disposition="accepted", reason="Thank you", **seen(self.office, address))
        return comment_id

    def propose(self, key, words):
        return self._as_member(f"{self.vote}/amendments/new?clause={key}", text=words, words=words, reason="Fairer")

    def amend(self, key, words, *, accept=True):
        answer = self.propose(key, words)
        assert answer.status_code == 303, refusal(answer)
        if accept:
            self.press(f"{answer.location}/accept")
        return newest(Amendment).id

    def amend_document(self, where, what, *, accept=True):
        answer = self._as_member(f"{self.vote}/amendments/new", where=where, what=what, reason="Fairer")
        assert answer.status_code == 303, refusal(answer)
        if accept:
            self.press(f"{answer.location}/accept")
        return newest(Amendment).id

    def open(self):
        if self.course.vote is None:
            self.move()
        self.press(f"{self.vote}/open", **ticked_for(self.vote), closes_on=today_here() + timedelta(days=14))

    def carry(self):
        vote_yes(self.cluster.delegates[:7], self.course.vote.id)
        self.wait(days=16)
        work()
        assert self.course.adoptions

    def adopt(self):
        self.open()
        self.carry()

    def begin_edition(self):
        self.press("/standards/CARE/drafts")

    def lines(self):
        db.session.rollback()
        member_id = self.delegate.member_id
        return {line.clause.code: line for line in open_book(today_here(), member_id).lines_of(find_party(member_id))}

    def states(self):
        return {code: line.state for code, line in self.lines().items()}

    def comply(self):
        """Answer and prove each clause that waits, and have the proofs accepted."""
        own = f"/standards/commitments/{self.delegate.member_id}"
        standard_id = self.course.standard.id
        waiting = [(code, line.question.key, line.clause.partner) for code, line in self.lines().items() if line.waits]
        for code, key, needs_partner in waiting:
            post_seen(self.member, f"{own}/{standard_id}/{code}", {"words": key, "choice": "kept"})
            fields = {"title": "Proof", "covers_from": today_here(), "clauses": f"{standard_id}-{code}"}
            if needs_partner:
                fields |= {"source": f"member-{self.partner.member_id}"}
            else:
                fields |= {"source": "papers", "files": file()}
            answer = self.member.post(f"{own}/evidence/new", data=fields)
            assert answer.status_code == 303, refusal(answer)
            evidence = f"/standards/evidence/{newest(Evidence).id}"
            if needs_partner:
                self.partner.client().post(f"{evidence}/confirmation")
            self.press(f"{evidence}/verdict", verdict="accepted")
        assert set(self.states().values()) == {"shown"}
