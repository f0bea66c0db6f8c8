"""Every deadline whose passing costs somebody something, played with two members that are hard to reach.

One has a delegate who never accepted the invitation, and the mail server refuses the address of the other's. A row
plays one deadline and returns which of the two Govern names as not reached. To add one, write such a function and put
it into ``DEADLINES``. The manual has the same list, in reference/email.md.
"""

from dataclasses import dataclass, replace
from datetime import date, timedelta

import pytest
from sqlalchemy import select, update

from govern.conduct.actions.changes import Author
from govern.conduct.actions.steps import take
from govern.conduct.actions.telling import follow_case_mails
from govern.conduct.handlers import follow_cases
from govern.conduct.models import Case
from govern.conduct.queries.verification import check_cases
from govern.conduct.rules.terms import Side, Step
from govern.extensions import db
from govern.finance.direct_debits.actions.batches import prepare_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.queries.accounts import list_standing
from govern.finance.dunning.actions.sending import ask_sending, note_posted, send_in_worker
from govern.finance.dunning.actions.terms import set_terms
from govern.finance.dunning.queries import list_letters
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.invoices.models import Invoice
from govern.insights.queries.engagement import measure_engagement
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.minutes import circulate
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.models import Body
from govern.people.members.actions.admitting import conclude
from govern.people.members.actions.applications import submit_application
from govern.people.members.actions.licence_warnings import warn_of_licences
from govern.people.members.actions.licences import add_licence
from govern.people.members.actions.restrictions import restrict_vote
from govern.people.members.queries.applications import find_appeal_period, get_application
from govern.people.members.queries.register import get_member
from govern.reviews.actions.clocks import start_reviews
from govern.reviews.actions.telling import lock_up_to_date
from govern.reviews.queries.reviews import lines_of
from govern.services.audit.queries.facts import check_facts
from govern.services.cluster.models import Cluster
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import run_due
from govern.services.notifications.actions.queue import send_again
from govern.services.notifications.models import Mail
from govern.standards.actions.reminders import plan_reminders
from govern.standards.models import Standard
from govern.tasks.actions.giving import give_task
from govern.tasks.rules import Terms as TaskTerms
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories, meetings, reviews
from tests.support.bills import APRIL, JANUARY, bill_year
from tests.support.cases import upload
from tests.support.commitments import adopt, file
from tests.support.dues import on_day
from tests.support.online import adopt_rule, draft_vote, instant, on, open_until, press, read_english, work
from tests.support.pages import has, text_in, to_do
from tests.support.small_cluster import Person, SmallCluster

pytestmark = pytest.mark.ci

INVITED = "never accepted"
REFUSED = "address refused"
CLAUSES = """C-01 MUST Sterilisation is logged.
Proof: the log

A-01 MUST Another member takes over patients at night.
Proof by another member: the agreement
"""
SUSPENDED_BY = date(2027, 7, 1)
"""A day on which the bills of January have cost the vote."""


@dataclass(frozen=True)
class World:
    cluster: SmallCluster
    invited: Person
    refused: Person

    @property
    def both(self):
        return {INVITED: self.invited, REFUSED: self.refused}

    @property
    def staff(self):
        return factories.actor_of(self.cluster.secretary, Capacity.STAFF, Role.SECRETARIAT)

    def deliver(self):
        """Let the mail server take every waiting mail but those to the refused address. No PDF is made."""
        db.session.commit()
        waiting = update(Mail).where(Mail.sent_at.is_(None), Mail.given_up_at.is_(None))
        refusal = {"given_up_at": clock.now(), "last_error": "550 no such user"}
        db.session.execute(waiting.where(Mail.to == self.refused.email).values(refusal))
        db.session.execute(waiting.values(sent_at=clock.now()))
        db.session.commit()

    def page(self, address, **fields):
        """Open a page as the secretary or, with ``fields``, send the form that leads to it."""
        db.session.commit()
        client = self.cluster.secretary.client()
        answer = client.post(address, data=fields) if fields else client.get(address)
        assert answer.status_code == 200
        return answer

    def named(self, address, element, **fields):
        """Return which of the two a part of the secretary's page names. It must name no other member."""
        page = self.page(address, **fields)
        text = text_in(page, element) if has(page, element) else ""
        member_ids = [person.member_id for person in self.cluster.delegates]
        return self.among([key for key in member_ids if get_member(key).name in text])

    def among(self, member_ids):
        kinds = {person.member_id: kind for kind, person in self.both.items()}
        return {kinds.get(member_id, member_id) for member_id in member_ids}


@pytest.fixture
def world(small_cluster):
    invited, refused = small_cluster.delegates[2:4]
    db.session.get_one(Appointment, invited.appointment_id).awaits = Awaits.PERSON
    read_english()
    with on(1):
        yield World(small_cluster, invited, refused)


def notice_of_a_vote(world):
    vote_id = draft_vote(world.cluster, adopt_rule(world.cluster, notice_days=7))
    press(world.cluster.secretary, f"/votes/{vote_id}/notice")
    world.deliver()
    with on(2):
        return world.named(f"/votes/{vote_id}", "reach")


def closing_of_a_vote(world):
    vote_id = open_until(world.cluster, draft_vote(world.cluster, adopt_rule(world.cluster)), 7)
    work()
    world.deliver()
    with on(8):
        return world.named(f"/votes/{vote_id}", "reach")


def objection_to_a_recusal(world):
    vote_id = draft_vote(world.cluster, adopt_rule(world.cluster))
    fields = {"closes_on": "2026-12-09", "recusals": "M03: Bids for it\nM04: Bids for it"}
    assert has(world.page(f"/votes/{vote_id}/tell-recused", **fields), "told")
    world.deliver()
    with on(2):
        return world.named(f"/votes/{vote_id}/check", "not-reached", **fields)


def _plan_assembly(world, start):
    return meetings.plan({"staff": world.staff}, db.session.get(Body, world.cluster.assembly_id), start)


def notice_of_a_meeting(world):
    meeting = _plan_assembly(world, instant(31))
    call_meeting(world.staff, meeting)
    address = f"/meetings/{meeting.id}"
    world.deliver()
    with on(2):
        return world.named(address, "reach")


def corrections_to_minutes(world):
    meeting = _plan_assembly(world, instant(18))
    call_meeting(world.staff, meeting, short_notice="Urgent")
    address = f"/meetings/{meeting.id}/approve"
    with on(19):
        meetings.minute({"staff": world.staff}, meeting)
        circulate(world.staff, meeting)
        world.deliver()
    with on(31):
        return world.named(address, "not-reached")


def _send_bills(world):
    bill_year(world.cluster)
    with on_day(JANUARY):
        send_invoices(world.staff, db.session.scalars(select(Invoice)).all(), on=JANUARY)
        world.deliver()


def _untold_debtors(world):
    vote_id = draft_vote(world.cluster, adopt_rule(world.cluster))
    # Somebody has to have a vote.
    factories.delegate(factories.member(get_member(world.invited.member_id).category))
    return world.named(f"/votes/{vote_id}/check", "untold-debtors", closes_on="2027-07-20")


def due_date_of_a_bill(world):
    _send_bills(world)
    with on_day(JANUARY):
        assert world.named("/dues/years/2027", "post") == world.named("/dues/unsent", "bills")
        return world.named("/dues/unsent", "bills")


def _remind(world):
    _send_bills(world)
    with on_day(APRIL):
        set_terms(world.staff, Terms((Level(15, fee_minor=500),), bank_days=None))
        send_in_worker({"run": ask_sending(world.staff).id})
        world.deliver()


def reminder_with_a_fee(world):
    _remind(world)
    with on_day(APRIL):
        assert "/reminders/sent" in to_do(world.page("/"))
    return world.among(notice.member_id for notice in list_letters(APRIL))


def vote_lost_for_arrears(world):
    _remind(world)
    with on_day(SUSPENDED_BY):
        meeting = _plan_assembly(world, clock.now() + timedelta(days=30))
        before_assembly = world.named(f"/meetings/{meeting.id}/call", "untold-debtors")
        assert _untold_debtors(world) == before_assembly
        return before_assembly


def vote_lost_after_a_reminder_posted_that_day(world):
    _remind(world)
    with on_day(SUSPENDED_BY):
        (letter,) = list_letters(SUSPENDED_BY)
        note_posted(world.staff, letter, on=SUSPENDED_BY)
        return world.among(key for key, standing in list_standing(SUSPENDED_BY).items() if standing.good)


def notice_of_a_direct_debit(world):
    db.session.execute(update(Cluster).values(currency="EUR", extras="direct_debits"))
    bill_year(world.cluster, currency="EUR")
    with on_day(JANUARY):
        for person in world.cluster.delegates[1:4]:
            account = {"iban": "DE89370400440532013000", "holder": person.name, "signed_on": JANUARY}
            add_mandate(world.staff, get_member(person.member_id), scheme=Scheme.CORE, **account)
        batch_id = prepare_batch(world.staff, scheme=Scheme.CORE, collect_on=date(2027, 3, 1)).id
        world.deliver()
    with on_day(JANUARY + timedelta(days=1)):
        return world.named(f"/dues/debits/{batch_id}", "not-reached")


def _give_task(world):
    task_id = give_task(world.staff, TaskTerms("all"), title="Send your licence", due_on=date(2026, 12, 8)).id
    world.deliver()
    return task_id


def due_date_of_a_task(world):
    task_id = _give_task(world)
    with on(9):
        return world.named(f"/tasks/{task_id}", "not-reached")


def engagement_after_a_missed_task(world):
    _give_task(world)
    with on(20):
        years = measure_engagement(today_here())
    return world.among(member_id for member_id, year in years.items() if not year.tasks.given)


def figures_on_patients(world):
    category_id = get_member(world.invited.member_id).category_id
    press(world.cluster.secretary, "/patients/new", year=2025, patient_categories=category_id, closes_on="2026-12-08")
    world.deliver()
    with on(9):
        page = world.page("/patients/2025")
    member_ids = [person.member_id for person in world.cluster.delegates]
    return world.among(member_id for member_id in member_ids if has(page, f"untold-{member_id}"))


def end_of_a_licence(world):
    """Nobody is named, because the secretariat has every such licence on Home. Return who got no warning."""
    for person in world.both.values():
        add_licence(world.staff, get_member(person.member_id), number=f"L-{person.id}", valid_to=date(2026, 12, 20))
    warn_of_licences()
    world.deliver()
    warned = db.session.scalars(select(Mail.user_id).where(Mail.key.startswith("licence:"), Mail.last_error == ""))
    return world.among({world.invited.member_id, world.refused.member_id} - _members_of(world, set(warned)))


def _members_of(world, user_ids):
    return {person.member_id for person in world.cluster.delegates if person.id in user_ids}


def review_by_a_department(world):
    """The same two people are the liaisons of two departments."""
    kinds = {}
    for kind, person in world.both.items():
        department_id = factories.department(f"d{person.id}", kind).id
        awaits = Awaits.PERSON if kind == INVITED else None
        factories.appointment(person, Capacity.LIAISON, Role.LIAISON, department_id=department_id, awaits=awaits)
        kinds[department_id] = kind
    decision, vote, profile = reviews.decide()
    start_reviews(decision, vote, profile, [SubjectDraft("budget_line", "L1", "Fair", 100, dict.fromkeys(kinds, 50))])
    world.deliver()
    for line in lines_of(decision.id):
        lock_up_to_date(line.id)
    return {kinds[line.review.department_id] for line in lines_of(decision.id) if line.last_day is None}


def _refuse_applicant(world, email):
    category = get_member(world.invited.member_id).category
    application = submit_application(
        world.staff, name=f"Clinic of {email}", category=category, contact="A", email=email
    )
    conclude(world.staff, application, outcome="rejected", decision="2026-001", on=today_here(), appeal=False)
    application_id = application.id
    db.session.commit()
    press(world.cluster.secretary, f"/members/applications/{application_id}/answer", reasons="No licence")
    world.deliver()
    return application_id


def appeal_of_an_applicant(world):
    """Applicants have no account. Return whose appeal is still taken when the usual days are long over."""
    application_ids = {kind: _refuse_applicant(world, person.email) for kind, person in world.both.items()}
    still_open = set()
    with on_day(APRIL):
        for kind, application_id in application_ids.items():
            address = f"/members/applications/{application_id}"
            is_untold = has(world.page(address), "untold")
            assert (address in to_do(world.page("/"))) == is_untold
            answer = world.cluster.secretary.client().post(f"{address}/appeal", data={"grounds": "We have one"})
            assert answer.status_code == (303 if is_untold else 422)
            if is_untold:
                still_open.add(kind)
    return still_open


def _adopt_standard():
    """Put a standard in force, tell the members, and return the ids of the standard and its edition."""
    standard = factories.add(Standard(code="CARE", title="Care"))
    ids = standard.id, adopt(standard, "1", CLAUSES, today_here()).id
    plan_reminders()
    db.session.commit()
    run_due()
    return ids


def answers_to_a_standard(world):
    _adopt_standard()
    world.deliver()
    with on(2):
        page = world.page("/standards/matrix")
    member_ids = [person.member_id for person in world.cluster.delegates]
    return world.among(member_id for member_id in member_ids if has(page, f"unreached-{member_id}"))


def confirmation_of_an_agreement(world):
    standard_id, _edition_id = _adopt_standard()
    owner = world.cluster.delegates[0]
    pages = {}
    for kind, person in world.both.items():
        agreement = {"source": f"member-{person.member_id}", "title": "Night cover", "clauses": f"{standard_id}-A-01"}
        address = f"/standards/commitments/{owner.member_id}/evidence/new"
        pages[kind] = press(owner, address, covers_from="2026-12-01", **agreement).location
    world.deliver()
    with on(2):
        return {kind for kind, page in pages.items() if has(world.page(page), "unreached")}


def _admit_complaint(world, person, edition_id):
    secretary = world.cluster.secretary
    case = press(secretary, "/cases/new", member_id=person.member_id, happened_on="2026-12-01", text="No log.").location
    press(secretary, f"{case}?do=admit", clause=f"{edition_id}/C-01")
    world.deliver()
    follow_case_mails()
    return case


def answer_to_a_complaint(world):
    """Return against whom the case cannot go on when the usual days are long over."""
    _standard_id, edition_id = _adopt_standard()
    cases = {kind: _admit_complaint(world, person, edition_id) for kind, person in world.both.items()}
    with on_day(APRIL):
        client = world.cluster.secretary.client()
        return {kind for kind, case in cases.items() if client.post(f"{case}?do=go_on").status_code == 422}


def appeal_against_a_sanction(world):
    for person in world.both.values():
        member = get_member(person.member_id)
        restrict_vote(world.staff, member, valid_from=today_here(), valid_to=None, reason="No licence", document="B-1")
    world.deliver()
    with on_day(APRIL):
        follow_cases()
    return world.among(db.session.scalars(select(Case.member_id).filter_by(state="ruled")))


DEADLINES = {
    answer_to_a_complaint: {REFUSED},
    appeal_against_a_sanction: {REFUSED},
    answers_to_a_standard: {REFUSED},
    confirmation_of_an_agreement: {REFUSED},
    notice_of_a_vote: {REFUSED},
    closing_of_a_vote: {REFUSED},
    objection_to_a_recusal: {REFUSED},
    notice_of_a_meeting: {REFUSED},
    corrections_to_minutes: {REFUSED},
    due_date_of_a_task: {REFUSED},
    engagement_after_a_missed_task: {REFUSED},
    figures_on_patients: {REFUSED},
    end_of_a_licence: {REFUSED},
    review_by_a_department: {REFUSED},
    appeal_of_an_applicant: {REFUSED},
    due_date_of_a_bill: {REFUSED},
    vote_lost_for_arrears: {REFUSED},
    reminder_with_a_fee: {REFUSED},
    vote_lost_after_a_reminder_posted_that_day: {REFUSED},
    notice_of_a_direct_debit: {REFUSED},
}


@pytest.mark.parametrize("play", DEADLINES, ids=lambda play: play.__name__)
def test_whoever_was_not_reached_is_named_or_waited_for(world, play):
    assert play(world) == DEADLINES[play]


@pytest.mark.parametrize("by_post", [True, False])
def test_an_applicant_has_all_its_days_from_when_it_is_told(world, by_post):
    application_id = _refuse_applicant(world, world.refused.email)
    posted = f"/members/applications/{application_id}/posted"
    with on(11):
        if by_post:
            press(world.cluster.secretary, posted)
        else:
            send_again(world.refused.email)
            replace(world, refused=world.cluster.auditor).deliver()
    with on(12):
        assert world.cluster.secretary.client().post(posted).status_code == 422
    assert find_appeal_period(get_application(application_id)) == (date(2026, 12, 11), date(2027, 1, 10))


def _rule(world, side, rung):
    """Let three stand-ins agree on a ruling in the only case."""
    for number in range(3):
        press(world.cluster.secretary, "/cases/1?do=stand_in", name=f"{side} {number}", email=f"{side}{number}@a.mx")
    world.deliver()
    follow_case_mails()
    press(world.cluster.secretary, "/cases/1?do=sent", party="member", how="By courier")
    case = db.session.get_one(Case, 1)
    first, *others = [Author(side, sitter.user_id) for sitter in case.sitters if sitter.side is side]
    take(first, case, Step.DRAFT, rung=rung, reasons="We read the log.", departure="Grave.")
    for other in others:
        take(other, case, Step.CONFIRM, seen=case.draft.id, agrees=True)
    world.deliver()
    follow_case_mails()


def test_a_member_that_no_email_reaches_commits_shows_evidence_answers_appeals_and_wins(world):
    secretary, member_id = world.cluster.secretary, world.refused.member_id
    db.session.get_one(Appointment, world.refused.appointment_id).awaits = Awaits.PERSON
    standard_id, edition_id = _adopt_standard()
    certificate = {"source": "papers", "title": "Log", "covers_from": "2026-01-01", "clauses": f"{standard_id}-C-01"}
    address = f"/standards/commitments/{member_id}/evidence/new"
    page = press(secretary, address, dated_on="2026-12-01", complies="y", files=file(), **certificate).location
    press(secretary, f"{page}/verdict", verdict="accepted")

    case = _admit_complaint(world, world.refused, edition_id)
    press(secretary, f"{case}?do=sent", party="member", how="By courier")
    press(secretary, f"{case}?do=letter", what="member:response", dated_on="2026-12-01", files=upload())
    with on(28):
        _rule(world, Side.PANEL, 3)
        press(secretary, f"{case}?do=sent", party="member", how="By courier")
        press(secretary, f"{case}?do=letter", what="member:appeal", dated_on="2026-12-28", files=upload())
        _rule(world, Side.APPEAL, 0)
        assert "With evidence" in text_in(world.page("/standards/matrix"), f"member-{member_id}")
    won = db.session.get_one(Case, 1)
    assert (won.promise, won.outcome, won.told_rulings[0].unanswered) == ("kept", "no_breach", False)
    assert [*check_facts().faults, *check_cases().faults] == []
