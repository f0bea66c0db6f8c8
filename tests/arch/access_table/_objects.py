"""Objects the demo's story does not hold at its end, made before the doors are tried, so that each door is opened.

A row of a table names one as ``{"vote_id": "@prepared_vote"}``.
"""

from datetime import timedelta

from sqlalchemy import select

from govern.budgets.actions.limits import add_limit
from govern.circulars.actions import send_circular
from govern.extensions import db
from govern.finance.banking.actions.past import record_past, upload_past
from govern.finance.dues.models import TariffDraft
from govern.finance.ledger.actions.costs import record_cost
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.rules.costs import TypedCost
from govern.finance.ledger.rules.entries import LegDraft
from govern.full_export.rules.access import KIND
from govern.insights.models import Engagement
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.actions.decided import DecidedDraft, add_decided
from govern.meetings.actions.old_minutes import file_old_minutes
from govern.meetings.models import Meeting, Proposal
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.old_minutes import Readers
from govern.moving_in.actions import upload_table
from govern.moving_in.kinds.minutes import upload_minutes
from govern.moving_in.kinds.tasks import TASKS
from govern.people.accounts.actions import liaisons
from govern.people.accounts.actions.erasure import request_erasure
from govern.people.accounts.actions.people import add_user
from govern.people.accounts.models import Appointment, Rescue, User
from govern.people.bodies.models import Body
from govern.people.members.actions.deputies import name_deputy
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.actions.representatives import appoint_representative
from govern.people.members.models import Contact, Member
from govern.reviews.models import Review
from govern.reviews.queries.reviews import pauses_of
from govern.reviews.rules.clock import ReviewState, state_when
from govern.services.attachments.actions import Upload
from govern.services.attachments.models import Attachment
from govern.services.audit.actions import seal
from govern.services.cluster.queries import today_here
from govern.services.files.actions.exports import add_export
from govern.services.files.rules.uploads import check_upload
from govern.standards.actions.answers import answer_clauses
from govern.standards.actions.evidence import add_evidence
from govern.standards.models import Edition, MemberLetter, Standard
from govern.standards.queries.questions import get_catalogue
from govern.standards.rules.commitments import Choice
from govern.tasks.actions.goals import set_goal
from govern.tasks.actions.tasks import assign_task, complete_task
from govern.tasks.rules import Owner
from govern.voting.bylaws.models import RuleProfile
from govern.voting.discussion.actions.amendments import propose_amendment
from govern.voting.discussion.actions.comments import write_comment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import announce_vote, prepare_vote
from govern.voting.votes.actions.register import enter_act
from govern.voting.votes.models import Decision, Proxy, Recount, Vote
from govern.voting.votes.rules.decisions import ActKind
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.voting.votes.rules.minuted import StatedOutcome, StatedResult
from tests.arch.access_table._secret_votes import secret_votes
from tests.arch.access_table._spending import spending
from tests.support.paper import enter_tariff_unnumbered
from tests.support.reviews import ask_question

PAID = b"member,date,amount\nM01,2026-11-02,2.00\n"
CSV = b"name,code,category,contact\nDoor Keepers,D2,Doors 2,Ana Door\n"


def _staff():
    user = db.session.scalars(
        select(User).join(Appointment, Appointment.user_id == User.id).where(Appointment.role == Role.SECRETARIAT)
    ).first()
    return Actor(user.id, user.name, Capacity.STAFF, "staff", "Secretariat", frozenset({Role.SECRETARIAT}))


def _stay(staff, day):
    """A decision stayed by an appeal."""
    adopted = db.session.scalars(
        select(Decision).where(Decision.outcome == "adopted", Decision.sequence > 0).order_by(Decision.id)
    ).first()
    return enter_act(staff, adopted, ActKind.STAYED, effective_on=day, reason="An appeal runs")


def _asked(staff, member_id, day):
    """Somebody of the secretariat who shall vote for the delegate's member."""
    colleague = db.session.scalar(
        select(User)
        .join(Appointment, Appointment.user_id == User.id)
        .where(Appointment.role == Role.SECRETARIAT, User.id != staff.user_id)
    )
    member = db.session.get_one(Member, member_id)
    letter = {"valid_from": day, "document": "Letter"}
    return appoint_representative(staff, member, colleague, role=Role.ALTERNATE, rank=9, **letter)


def _deputy(delegate, day):
    """Somebody who stands in for the first delegate."""
    user = db.session.get_one(User, delegate.user_id)
    who = Actor(user.id, user.name, Capacity.MEMBER, roles=frozenset({Role.DELEGATE}), member_id=delegate.member_id)
    person = add_user(who, email="deputy@example.org", name="Rui Door")
    return name_deputy(who, db.session.get_one(Member, delegate.member_id), person, first=day, last=day)


def _liaison_deputy(day):
    """Somebody whom the first liaison has named."""
    post = db.session.scalars(select(Appointment).filter_by(role=Role.LIAISON).order_by(Appointment.id)).first()
    who = Actor(post.user_id, post.user.name, Capacity.LIAISON, department_id=post.department_id)
    return liaisons.name_deputy(who, email="door@ministry.example.org", name="Ines Door", document="Order 7", first=day)


def make_objects():
    """Name -> key of every object."""
    staff, day = _staff(), today_here()
    spent = spending(staff)  # before the budget is stayed
    delegate = db.session.scalars(
        select(Appointment).where(Appointment.role == Role.DELEGATE).order_by(Appointment.id)
    ).first()
    profile = db.session.scalars(select(RuleProfile).order_by(RuleProfile.id.desc())).first()
    motion = draft_motion(staff, title="A door", text="It opens.", mover="Board", subjects=[])
    apply_import(staff, upload_import(staff, file_name="doors.csv", content=CSV, given={}, today=day), today=day)
    record_past(staff, upload_past(staff, file_name="paid.csv", content=PAID), today=day)
    tasks = [assign_task(staff, title="Open the door", due_on=day, member_id=delegate.member_id) for _ in range(2)]
    complete_task(staff, tasks[1])
    owner = Owner(member_id=delegate.member_id)
    goal = set_goal(staff, title="Open doors", measure="Number of", due_on=day, owner=owner, judge=Owner())
    running = _running_motion()
    made = {
        "full_export": add_export(staff, KIND, "Full export", arguments={"year": None}),
        "prepared_vote": prepare_vote(staff, motion, profile),
        "prepared_contest": _contest(staff),
        **_discussed(staff, profile),
        "open_contest": _contest(staff, opened=True),
        **secret_votes(staff, delegate),
        "proxy": _proxy(delegate, running.id, nth=0),
        "carried_proxy": _proxy(delegate, running.id, nth=1, accepted_at=clock.now()),
        "term": db.session.scalar(select(Appointment).filter_by(kind="seat").order_by(Appointment.id)),
        "treasurer": db.session.scalar(select(Appointment).filter_by(role="treasurer")),
        "running_vote": running,
        "asked_appointment": _asked(staff, delegate.member_id, day),
        "deputy": _deputy(delegate, clock.now().date() + timedelta(days=9)),
        "liaison_deputy": _liaison_deputy(day),
        "idle_person": add_user(staff, email="idle@example.org", name="Idle Door"),
        "own_member": db.session.get_one(Member, delegate.member_id),
        "waiting_erasure": request_erasure(staff, db.session.get_one(User, delegate.user_id), reason="A letter"),
        "waiting_rescue": _rescue(staff, delegate.user_id),
        "typed_cost": record_cost(staff, TypedCost(day, "Locksmith", 500, "", account="6200")),
        "vouched_entry": _vouched_entry(staff, day),
        "waiting_table": upload_table(
            TASKS, file_name="tasks.csv", content=b"task,member,due\nOpen the door,M01,2026-01-31\n"
        ),
        "waiting_minutes": upload_minutes([Upload("AGM 2019-05-14.txt", b"The door opened.")]),
        "old_minutes": file_old_minutes(
            staff, Upload("AGM.txt", b"It shut."), body_id=1, held_on=day, readers=Readers.USUAL
        ),
        "decided": add_decided(
            staff, list_items(3)[0], DecidedDraft(StatedResult(StatedOutcome.UNANIMOUS), "It opens.")
        ),
        "contact": db.session.scalars(select(Contact)).one(),
        "open_task": tasks[0],
        "done_task": tasks[1],
        "goal": goal,
        "paper_vote": enter_tariff_unnumbered(staff, db.session.get_one(TariffDraft, 1), source="Assembly of 3 May"),
        "budget_limit": _limit(staff),
        "stay": _stay(staff, day),
        "circular": send_circular(staff, db.session.get_one(Body, 1), subject="Doors", text="They open."),
        "proposal": _proposal(delegate),
        "paper": db.session.scalars(select(Attachment).where(Attachment.on_kind == "agenda_item")).first(),
        **_agreement(delegate, day),
    }
    # A decision that today's count would change.
    first = db.session.scalars(select(Decision).where(Decision.sequence > 0).order_by(Decision.id)).first()
    db.session.add(Recount(decision_id=first.id, result=first.result, counted_at=clock.now()))
    db.session.get_one(Engagement, 1).falling = True
    # In the demo a colleague wrote these minutes, and only their writer may sign them as such.
    db.session.get_one(Meeting, 1).writer_id = staff.user_id
    found = {name: row.id for name, row in made.items()} | {"asked_review": _asked_review()} | spent
    found["certified_review"] = db.session.scalar(select(Review.id).where(Review.certified_up_to.is_not(None)))
    db.session.commit()
    while seal():
        db.session.commit()
    return found


def _agreement(delegate, day):
    """A standard for everybody, and another member that has an agreement with the first delegate's."""
    standard = Standard(code="DOOR", title="Doors")
    db.session.add(standard)
    db.session.flush()
    told = {"text": "D-01 MUST The door opens.", "made_at": clock.now(), "made_by": "Board", "adopted_on": day}
    db.session.add(Edition(standard_id=standard.id, label="1", **told))
    other = db.session.scalars(select(Member.id).where(Member.id != delegate.member_id)).first()
    proof = {"title": "Both hold it", "covers_from": day, "partner_id": delegate.member_id}
    edition = Edition(standard_id=standard.id, label="2", **told | {"adopted_on": None})
    db.session.add(edition)
    db.session.flush()
    door = next(each for each in get_catalogue(day).current if each.adopted.standard is standard).questions
    letter = MemberLetter(member_id=other, dated_on=day, entered_at=clock.now(), entered_by="Board")
    db.session.add(letter)
    db.session.flush()
    return {
        "member_letter": letter,
        "request": answer_clauses(_staff(), other, door, Choice.EXEMPT, reason="We have no door.", letter=letter)[0],
        "draft": edition,
        "standard": standard,
        "agreement": add_evidence(_staff(), other, questions=door, **proof),
    }


def _limit(staff):
    """What an agreement allows."""
    given = {"department_id": None, "cost": "doors", "on_total": False, "share": "50", "ceiling_minor": None}
    return add_limit(staff, **given, document="Agreement on doors", from_year=2900)


def _proposal(delegate):
    """An item for which a delegate demands an assembly."""
    given = {"title": "A wider door", "purpose": "Agree.", "by": "The first delegate", "user_id": delegate.user_id}
    proposal = Proposal(body_id=1, at=clock.now(), demands=True, **given)
    db.session.add(proposal)
    db.session.flush()
    return proposal


def _rescue(staff, user_id):
    """Somebody's second step is asked to be taken away."""
    made = Rescue(user_id=user_id, reason="A call", asked_by=staff.user_id, asked_at=clock.now())
    db.session.add(made)
    db.session.flush()
    return made


def _vouched_entry(staff, day):
    """An entry by hand with its document as a file."""
    legs = [LegDraft("6200", 500), LegDraft("1000", -500)]
    file = check_upload("hinge.pdf", b"%PDF-1.7\n%%EOF\n")
    return book_by_hand(staff, booked_on=day, text="A hinge", document="Receipt 1", legs=legs, file=file)


def _discussed(staff, profile):
    """A vote of the assembly in discussion, with a comment and an amendment of the secretariat."""
    motion = draft_motion(staff, title="A door to discuss", text="It opens.", mover="Board", subjects=[])
    vote = prepare_vote(staff, motion, profile)
    announce_vote(staff, vote)
    forum = get_forum(vote.id)
    change = propose_amendment(staff, forum, clause_key="/p1", new_text="It opens slowly.", reason="The hinges")
    return {"discussed_vote": vote, "comment": write_comment(staff, forum, text="Which way?"), "amendment": change}


def _proxy(holder, vote_id, *, nth, accepted_at=None):
    """A proxy that the ``nth`` other member has put into the first delegate's hands."""
    giver = db.session.scalars(
        select(Appointment)
        .where(Appointment.role == Role.DELEGATE, Appointment.member_id != holder.member_id)
        .order_by(Appointment.id)
    ).all()[nth]
    proxy = Proxy(
        member_id=giver.member_id,
        holder_id=holder.user_id,
        holder_name="The first delegate",
        vote_id=vote_id,
        document="A letter",
        granted_at=clock.now(),
        accepted_at=accepted_at,
        granted_by="Its voting representative",
    )
    db.session.add(proxy)
    db.session.flush()
    return proxy


def _running_motion():
    """The motion that the members of the demo vote on today."""
    now = clock.now()
    statement = select(Vote).where(Vote.kind == VoteKind.MOTION, Vote.opens_at <= now, Vote.closes_at > now)
    return db.session.scalars(statement.order_by(Vote.id)).first()


def _contest(staff, *, opened=False):
    """A choice between two proposals in the assembly."""
    profile = db.session.scalars(select(RuleProfile).where(RuleProfile.code == "election")).one()
    options = [OptionDraft("The left door"), OptionDraft("The right door")]
    motion = draft_motion(staff, title="Which door", text="One opens.", mover="Board", subjects=[])
    vote = prepare_contest(staff, motion, profile, ContestDraft(OptionKind.PROPOSALS, Method.IRV, options))
    if opened:
        open_vote(staff, vote, closes_at=clock.now() + timedelta(days=9))
    return vote


def _asked_review():
    """Key of a running review whose clock stands still for a question."""
    now = clock.now()
    running = []
    for review in db.session.scalars(select(Review).order_by(Review.id)):
        paused = any(pause.answered_at is None for pause in pauses_of(review.id))
        if state_when(review, paused=paused, now=now) is ReviewState.RUNNING:
            running.append(review)
    liaison = db.session.scalars(
        select(Appointment).where(Appointment.department_id == running[0].department_id)
    ).first()
    roles = frozenset({Role.LIAISON})
    asker = Actor(liaison.user_id, "A liaison", Capacity.LIAISON, roles=roles, department_id=liaison.department_id)
    ask_question(asker, running[0], "Who opens the Quincedoor?")
    return running[0].id
