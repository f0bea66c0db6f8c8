"""Put everything on record about one member that access_table._told names, as the people concerned do it."""

from datetime import timedelta

from sqlalchemy import func, select, update

from govern.extensions import db
from govern.finance.banking.actions.booking import set_aside
from govern.finance.banking.models import BankLine, LineBooking
from govern.finance.direct_debits.actions.mandates import add_mandate, end_mandate
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.declarations import declare_units, propose_relief
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.requests import ask_relief, decline_request
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dunning.actions.terms import pause_reminders
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.minutes import write_minute
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.models import AgendaItem, ItemVote
from govern.meetings.rules.lifecycle import ItemKind, MinutesState
from govern.patients.actions import give_answer
from govern.patients.queries.rounds import list_rounds
from govern.patients.rules.figures import Figures
from govern.people.accounts.actions.erasure import request_erasure
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.accounts.queries.signed_in import capacity_of, find_actor
from govern.people.accounts.queries.validity import valid_on
from govern.people.bodies.actions.bodies import add_body
from govern.people.bodies.actions.seats import add_seat
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.applications import appeal, examine, submit_application
from govern.people.members.actions.representatives import appoint_representative
from govern.people.members.actions.restrictions import restrict_vote
from govern.people.members.actions.status import move_member
from govern.people.members.models import Category, Member
from govern.people.members.queries.applications import list_answers
from govern.people.members.rules.admission import Finding
from govern.people.members.rules.status import MemberStatus
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place, papers_of
from govern.services.audit.models import AuditEntry
from govern.standards.actions.answers import answer_clauses
from govern.standards.actions.evidence import add_evidence
from govern.standards.queries.questions import get_catalogue
from govern.standards.rules.commitments import Choice as Commitment
from govern.tasks.actions.giving import give_task
from govern.tasks.actions.goals import set_goal
from govern.tasks.actions.messages import comment_on_task
from govern.tasks.actions.reassigning import reassign_task
from govern.tasks.actions.tasks import assign_task, decline_task
from govern.tasks.queries.shared import list_parts
from govern.tasks.rules import Owner, Share, Terms
from govern.voting.bylaws.models import RuleProfile
from govern.voting.discussion.actions.comments import write_comment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.secret_ballots.actions.casting import seal_ballot
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.actions.main_document import keep_reading, read_main_document
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.rules.lifecycle import Choice
from govern.voting.votes.rules.main_document import with_document
from tests.arch.conftest import appointment_of
from tests.support.votes import thaw

SIGNED_IN = select(SignInSession.user_id)


def plant(staff, own_id, secret_vote_id):
    """Keys of what was made; ``own_id``: the member of the delegate and the alternate, which is recused once."""
    taken = select(Appointment.member_id).where(Appointment.member_id.is_not(None), Appointment.user_id.in_(SIGNED_IN))
    member = db.session.scalars(select(Member).where(Member.id.not_in(taken)).order_by(Member.id)).first()
    first, day = db.session.scalar(select(func.max(AuditEntry.id))), clock.now().date()
    keys = {"member_id": member.id, "own_id": own_id}
    keys |= _votes(staff, member, own_id) | _dues(staff, member, day) | _task(staff, member, own_id, day)
    keys |= _meeting(staff) | {"application_id": _application(staff)}
    keys |= _minute(staff, keys["hidden_vote_id"])
    keys |= _commitment(member)
    _patients(member)
    keys["shared_task"] = _shared_task(staff, member, day)
    keys["notes"] = _notes_on_tasks(staff, member, day)
    keys["sealed"] = seal_ballot(_owner(member.id), secret_vote_id, {"choice": "no"})
    briar = User(name="Briar Cote", email="briarcote@example.org", created_at=clock.now())
    db.session.add(briar)
    db.session.flush()
    letter = {"valid_from": day, "document": "Brambleletter"}
    appoint_representative(staff, member, briar, role=Role.DUES_CONTACT, by_mail=False, **letter)
    request_erasure(staff, briar, reason="Yarrowwish")
    keys["user_id"] = briar.id
    ruled = {"valid_from": day, "valid_to": None, "document": "2026-900"}
    keys["restriction_id"] = restrict_vote(staff, member, reason="Thornfield", **ruled).id
    move_member(staff, member, MemberStatus.SUSPENDED, on=day, reason="Murkwater")
    db.session.commit()
    return keys | {"entries": [*range(first + 1, db.session.scalar(select(func.max(AuditEntry.id))) + 1)]}


def _patients(member):
    asked = list_rounds()[-1]
    markets = dict.fromkeys(asked.question.markets, 0) | {"Germany": 62_417}
    give_answer(_owner(member.id), asked, Figures(73_519, markets))


def _owner(member_id):
    """The member's delegate."""
    held = select(Appointment.user_id).where(Appointment.member_id == member_id, Appointment.role == Role.DELEGATE)
    roles = frozenset({Role.DELEGATE})
    return Actor(
        db.session.scalar(held.limit(1)),
        "Its voting representative",
        Capacity.MEMBER,
        f"member:{member_id}",
        "",
        roles,
        member_id=member_id,
    )


def _dues(staff, member, day):
    pause_reminders(staff, member, until_on=day + timedelta(days=9), reason="Hollowmere", today=day)
    asked = {"valid_from": day, "valid_to": day + timedelta(days=90), "percent": 50}
    propose_relief(staff, member, kind=ReliefKind.WAIVER, reason="Lostward", **asked)
    payment = record_payment(staff, member, received_on=day, amount_minor=7531_97, reference="Greytransfer")
    invoice = charge_costs(staff, member, amount_minor=8642_31, text="Blackledger", issued_on=day)
    charge_costs(staff, member, amount_minor=9000_00, text="Returned", issued_on=day - timedelta(days=60))
    asked = {"valid_from": day, "valid_to": day + timedelta(days=60), "percent": 50}
    request = ask_relief(_owner(member.id), member, kind=ReliefKind.WAIVER, reason="Duskward", today=day, **asked)
    decline_request(staff, request, remark="Dimanswer")
    declared = {"unit": "beds", "value": "48613", "evidence": "Fernlicence", "on": day}
    declare_units(_owner(member.id), member, year=day.year, **declared)
    account = {"iban": "DE89370400440532013000", "holder": member.name, "signed_on": day}
    mandate = add_mandate(staff, member, scheme=Scheme.CORE, **account)
    end_mandate(staff, mandate, on=day, reason="Ashmandate")
    line = db.session.scalars(select(BankLine).where(BankLine.id.not_in(select(LineBooking.line_id)))).first()
    set_aside(staff, line, reason="Saltsundry")
    return {"payment_id": payment.id, "invoice_id": invoice.id, "mandate_id": mandate.id, "line_id": line.id}


def _task(staff, member, own_id, day):
    """A task that the member declined; the competitor that has it now reads what it is, and not why."""
    task = assign_task(staff, title="Count the beds", due_on=day, member_id=member.id)
    decline_task(_owner(member.id), task, reason="Wildbriar")
    reassign_task(staff, task, Share(Owner(own_id)), due_on=day)
    return {"task_id": task.id}


def _shared_task(staff, member, day):
    """A task for all members; the addresses of the member's own part, with a comment and a file."""
    task = give_task(staff, Terms("all"), title="Send your licence", due_on=day + timedelta(days=30))
    part = next(part for part in list_parts([task.id]) if part.member_id == member.id)
    comment_on_task(_owner(member.id), part, "Sloecomment")
    files = [Upload("Sloefile.txt", b"Sloefile")]
    [paper] = add_papers(_owner(member.id), find_place("task", part.id), files).papers
    return (f"/tasks/{task.id}", f"/tasks/{part.id}", f"/papers/on/task-{part.id}", f"/papers/{paper.id}")


def _notes_on_tasks(staff, member, day):
    """The addresses of a goal with a file, and of two tasks of a board member who is none of the personas."""
    chair = appointment_of("chair")
    chairs = find_actor(chair.user_id, capacity_of(chair))
    holders = (
        select(Appointment).join(Seat).where(Seat.body_id == chairs.body_id, Appointment.user_id.not_in(SIGNED_IN))
    )
    post = db.session.scalars(holders.where(valid_on(day)).order_by(Appointment.id)).first()
    director = find_actor(post.user_id, capacity_of(post))
    due_on = day + timedelta(days=30)
    tasks = []
    for giver, word in ((staff, "Alder"), (chairs, "Birch")):
        terms = Terms(person_id=post.user_id)
        task = give_task(
            giver, terms, title="Call the bank", detail="Tansydetail", due_on=due_on, body_id=chairs.body_id
        )
        comment_on_task(director, task, f"{word}comment")
        decline_task(director, task, reason=f"{word}reason")
        tasks.append(task)
    aim = {"title": "More guests", "measure": "Tansymeasure", "owner": Owner(member.id), "judge": Owner()}
    goal = set_goal(staff, due_on=due_on, **aim)
    comment_on_task(_owner(member.id), goal, "Tansyprogress")
    [paper] = add_papers(_owner(member.id), find_place("task", goal.id), [Upload("Tansyfile.txt", b"Tansyfile")]).papers
    return (*(f"/tasks/{task.id}" for task in (*tasks, goal)), f"/papers/{paper.id}")


def _commitment(member):
    """It dissents from the clause that binds everybody, and keeps a file that proves something."""
    who, asked = _owner(member.id), get_catalogue(clock.now().date()).current
    door = next(each for each in asked if each.adopted.standard.code == "DOOR").questions
    answer_clauses(who, member.id, door, Commitment.DISSENT, reason="Elderreason")
    files = [Upload("door.txt", b"Hazelproof: the hinges were oiled.")]
    shown = {"title": "Hazelproof", "covers_from": clock.now().date(), "questions": door, "files": files}
    evidence = add_evidence(who, member.id, **shown)
    return {"evidence_id": evidence.id, "paper_id": papers_of("evidence", evidence.id)[0].id}


def _application(staff):
    category = db.session.scalars(select(Category).order_by(Category.id)).first()
    who = {"contact": "Ada Brook", "email": "ada@example.org"}
    made = submit_application(staff, name="Aldermoor Clinic", category=category, **who)
    answers = {answer.criterion_id: (Finding.NOT_MET, "Coldfinding") for answer in list_answers(made.id)}
    examine(staff, made, answers)
    made.outcome, made.decided_on, made.appeal_on = "refused", clock.now().date(), clock.now().date()
    appeal(staff, made, grounds="Vetchgrounds")
    return made.id


def _meeting(staff):
    """A committee in which none of the personas sits has met."""
    body = add_body(staff, code="QUIET", name="Quiet committee", kind=BodyKind.COMMITTEE)
    add_seat(staff, body, position=1, label="Quiet committee: seat")
    began = clock.now()
    with clock.frozen_at(began - timedelta(days=40)):
        times = {"starts_at": began - timedelta(days=3), "ends_at": began - timedelta(days=3) + timedelta(hours=1)}
        meeting = plan_meeting(staff, body, title="Quiet hour", place="Room 1", **times)
        item = add_item(staff, meeting, title="Calendar", kind=ItemKind.DISCUSSION, purpose="Larkpurpose is discussed.")
        meeting.called_at = clock.now()
        db.session.flush()
    write_minute(staff, item, "Gorseminute was said.")
    return {"meeting_id": meeting.id, "agenda_item_id": item.id}


def _minute(staff, vote_id):
    """The assembly has approved what was said about a vote that one member is recused from."""
    began, body = clock.now(), db.session.get_one(Body, db.session.get_one(Vote, vote_id).body_id)
    times = {"starts_at": began - timedelta(hours=3), "ends_at": began - timedelta(hours=2)}
    meeting = plan_meeting(staff, body, title="Hour of votes", place="Room 1", **times)
    meeting.called_at = began - timedelta(days=30)
    item = AgendaItem(meeting_id=meeting.id, position=1, title="A motion", kind=ItemKind.DECISION)
    item.purpose, item.minutes_planned = "Reedpurpose", 10
    db.session.add(item)
    db.session.flush()
    db.session.add(ItemVote(item_id=item.id, vote_id=vote_id, position=1))
    write_minute(staff, item, "Reedminute was said.")
    meeting.minutes_state = MinutesState.APPROVED
    return {"hidden_meeting_id": meeting.id, "hidden_agenda_item_id": item.id}


def _votes(staff, member, own_id):
    """An open vote that the member's ballot and one other carry so far; and one from which ``own_id`` is recused."""
    profile = db.session.scalars(select(RuleProfile).where(RuleProfile.code == "budget")).first()
    votes = []
    for text, recused in (
        ("It is paid.", {}),
        ("Reedpaper is bought.", {db.session.get_one(Member, own_id).code: "sells it"}),
    ):
        # The same words stand in the author's document, which is shown on pages of its own.
        read = read_main_document("motion.txt", text.encode())
        keep_reading(read)
        words = {"title": f"A motion of {len(votes) + 1}", "text": with_document(text, read.document)}
        motion = draft_motion(staff, **words, mover="Board", subjects=[], file=read.file)
        votes.append(prepare_vote(staff, motion, profile))
        open_vote(staff, votes[-1], closes_at=clock.now() + timedelta(days=20), recusals=recused)
    write_comment(staff, get_forum(votes[1].id), text="Reedcomment")
    task = {"title": "Reedtask", "due_on": clock.now().date(), "source_kind": "vote", "source_id": votes[1].id}
    assign_task(staff, source_label="A motion", **task)
    others = select(Elector).where(Elector.vote_id == votes[0].id, Elector.entitled, Elector.member_id != own_id)
    found = [each.member_id for each in db.session.scalars(others.order_by(Elector.member_id != member.id).limit(3))]
    db.session.commit()
    for key, choice in zip(found, (Choice.YES, Choice.YES, Choice.NO), strict=True):
        said = {"reason": "Peatreason"} if key == member.id else {}
        cast_by_key(_owner(key), votes[0].id, choice, **said)
    thaw()
    for key, weight in zip(found, (48_000, 20_622, 3), strict=True):
        at = (Elector.vote_id == votes[0].id, Elector.member_id == key)
        db.session.execute(update(Elector).where(*at).values(weight=weight))
    [document] = papers_of("motion", votes[1].motion_id)
    return {"vote_id": votes[0].id, "hidden_vote_id": votes[1].id, "hidden_paper_id": document.id}
