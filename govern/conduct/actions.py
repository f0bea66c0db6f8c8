"""What happens in a case."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from datetime import date
from secrets import token_hex, token_urlsafe
from typing import Any, NamedTuple

from flask_babel import gettext
from sqlalchemy import func

from govern.conduct import mails
from govern.conduct.models import Case, CaseEntry, CaseFile, ConductRules, Ruling, Sitter
from govern.conduct.queries import (
    UNKEPT,
    Person,
    fingerprint,
    get_by_laws,
    is_moot,
    list_bench,
    list_clauses,
    list_names,
    list_people,
    list_readers,
    list_seat_holders,
    position_of,
    promise_of,
    proposed_rung,
)
from govern.conduct.rules import (
    BENCHES,
    FEWEST_BOUND,
    PARTIES,
    READERS,
    ByLaws,
    Circle,
    Exclusion,
    Outcome,
    Promise,
    Report,
    Rung,
    Side,
    Source,
    Stance,
    State,
    Step,
    Terms,
    check_bench,
    check_report,
    check_step,
    check_terms,
    deadline,
    has_fallen,
    is_carried,
    list_doubts,
    names_in,
    own_circle,
    whose_turn,
)
from govern.extensions import db
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.people import add_user
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import find_person
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.status import lift_restriction, move_member, restrict_vote
from govern.people.members.queries.membership import get_restriction, list_changes
from govern.people.members.rules import MemberStatus
from govern.people.members.rules import last_day as last_of_months
from govern.services.audit.actions import record
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import list_holidays, today_here, translated_for
from govern.services.files.rules import Checked
from govern.services.jobs.actions import find_made, note_made
from govern.standards.queries.commitments import list_parties
from govern.voting.bylaws.queries import find_profile_for
from govern.voting.votes.actions.lifecycle import prepare_vote
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.queries.votes import get_vote_detail
from govern.voting.votes.rules.lifecycle import SubjectDraft

MOST_FILES = 20
"""Of one side in one case."""


class Hand(NamedTuple):
    """Who takes a step. A complainant with a private link has neither key nor name."""

    side: Side | None
    user_id: int = 0
    name: str = ""


CLOCK = Hand(None)


@dataclass(frozen=True, slots=True)
class Doing:
    """A step while it is taken."""

    hand: Hand
    case: Case
    entry: CaseEntry


@contextmanager
def changing(case: Case, hand: Hand = CLOCK, *, is_new: bool = False) -> Iterator[None]:
    """Hold the case while it changes; then log it, without an actor, and write to whom the new entries concern."""
    if not is_new:
        db.session.flush()
        db.session.expire(case)
        db.session.refresh(case, with_for_update=True)
    before, known = None if is_new else {"hash": fingerprint(case)}, len(case.entries)
    waited = frozenset(case.waits_for.split())
    yield
    db.session.flush()
    turn = note_turn(case)
    after = {"state": case.state, "hash": fingerprint(case)}
    record(SYSTEM, "case.changed", "case", case.number, before=before, after=after)
    if news := case.entries[known:]:
        sides = {side for side in turn if side not in waited}.union(*(_concerned(each, turn) for each in news))
        if hand.side is Side.COMPLAINANT and not is_new:
            sides.discard(Side.COMPLAINANT)
        mails.tell(case, str(news[-1].id), sides, turn, but=hand.user_id, is_new=is_new)


def _concerned(entry: CaseEntry, turn: frozenset[Side]) -> frozenset[Side]:
    """Parties hear of every entry that they read; office and benches of messages, and of what needs them."""
    readers = READERS[entry.circle]
    return readers if entry.step in {Step.WRITE, Step.WITHDRAW} else readers & (PARTIES | turn)


def note_turn(case: Case) -> frozenset[Side]:
    """Keep whose turn it is, for Home."""
    turn = whose_turn(position_of(case))
    unkept = [UNKEPT] if Side.OFFICE in turn and not list_readers(case, Side.OFFICE) else []
    case.waits_for = " ".join([*sorted(turn), *unkept])
    db.session.flush()
    return turn


def add_entry(case: Case, hand: Hand, step: Step, text: str = "", files: Sequence[Checked] = ()) -> CaseEntry:
    if len(files) + sum(len(each.files) for each in case.entries if each.side is hand.side) > MOST_FILES:
        raise InputError(_("Each side can add at most %(most)s files to a case. Send fewer.", most=MOST_FILES))
    kept = [CaseFile(media_type=one.media_type, sha256=sha256_hex(one.content), content=one.content) for one in files]
    entry = CaseEntry(
        step=step, side=hand.side, circle=Circle.ALL, on=today_here(), by=hand.name, text=text, files=kept
    )
    case.entries.append(entry)
    return entry


def last_day(days: int, start: date | None = None) -> date:
    """So many days after ``start``, or after today."""
    start = start or today_here()
    return deadline(start, days, list_holidays(start.year, start.year + 2))


def enter(case: Case, state: State) -> None:
    """Begin a state with its own days; what was said or drafted in the one before counts no longer."""
    if (case.state, state) != (State.REMEDY, State.CLOSED):  # who has seen the report has seen it
        case.member_says = case.complainant_says = None
    case.state, case.due_on = state, last_day(get_by_laws().days_for(state, case.source))
    case.outcome = case.closed_on = case.paused_on = None
    case.proved = False
    drop_draft(case)


def close(case: Case, outcome: Outcome) -> None:
    enter(case, State.CLOSED)
    case.outcome, case.closed_on = outcome, today_here()


def drop_draft(case: Case) -> None:
    if case.draft is not None:
        case.rulings.remove(case.draft)
    forget_answers(case)


def forget_answers(case: Case) -> None:
    for sitter in case.sitters:
        sitter.agrees = None


def say(case: Case, side: Side | None, stance: Stance | None) -> None:
    if side is Side.COMPLAINANT:
        case.complainant_says = stance
    else:
        case.member_says = stance


def go_on(doing: Doing) -> None:
    """Go on without whoever has let the day pass."""
    case = doing.case
    if case.state is State.RULED:
        make_final(case)
    else:
        enter(case, State.ANSWER if case.state is State.TALKS else State.PANEL)


def accept(doing: Doing) -> None:
    """It is final before its day once nobody is left who could appeal."""
    say(doing.case, doing.hand.side, Stance.ACCEPTS)
    if not position_of(doing.case).without(Stance.ACCEPTS):
        make_final(doing.case)


def appeal(doing: Doing, *, party: str = "") -> None:
    """``party``: whose letter the office enters. What has taken effect stays until the appeal is decided."""
    if doing.case.state is not State.APPEAL:
        enter(doing.case, State.APPEAL)
    say(doing.case, Side(party) if party else doing.hand.side, Stance.APPEALS)


def drop_appeal(doing: Doing) -> None:
    """Without any appeal the ruling stands, and the other party keeps its days."""
    case = doing.case
    say(case, doing.hand.side, None)
    if Stance.APPEALS in {case.member_says, case.complainant_says}:
        return
    enter(case, State.RULED)
    case.due_on = case.appeal_by
    if position_of(case).is_late:
        make_final(case)
    else:
        accept(doing)


def make_final(case: Case) -> None:
    """Let the last ruling take effect, once; nothing outside the case learns more of it than its number."""
    add_entry(case, CLOCK, Step.FINAL)
    if case.source is Source.SANCTION:
        _decide_sanction(case)
        return
    ruling = case.told_rulings[-1]
    if ruling.final_on is None:
        _take_effect(case, ruling)
    if ruling.remedy_by is None or ruling.kept_on is not None:
        close(case, Outcome.BREACH if case.rung else Outcome.NO_BREACH)
        return
    enter(case, State.REMEDY)
    if ruling.remedy_by > today_here():
        case.due_on = ruling.remedy_by


def _take_effect(case: Case, ruling: Ruling) -> None:
    today = ruling.final_on = today_here()
    appealed = next((each for each in case.told_rulings[:-1] if each.round == ruling.round), None)
    if appealed is not None and appealed.restriction_id is not None:
        if (appealed.rung, appealed.months) == (ruling.rung, ruling.months):
            ruling.restriction_id = appealed.restriction_id
        else:
            _lift(case, appealed.restriction_id)
    if ruling.rung == Rung.SUSPENSION and ruling.restriction_id is None and not is_moot(case):
        last, number = last_of_months(today, ruling.months or 1), case.number
        made = restrict_vote(SYSTEM, case.member, valid_from=today, valid_to=last, reason=number, document=number)
        ruling.restriction_id = made.id
    rung = max({each.round: each.rung for each in case.told_rulings if each.final_on}.values())
    if rung != case.rung:  # what was reported is true no longer
        case.report, case.published_on, case.exclusion = Report.NONE, None, Exclusion.NONE
    case.rung, case.final_on = rung, today


def _decide_sanction(case: Case) -> None:
    """An exclusion that is overturned never was: the member keeps its people and its seats."""
    told = case.told_rulings
    if not told and is_moot(case):
        close(case, Outcome.ENDED)
        return
    overturned = bool(told) and told[-1].rung == Rung.NONE
    for ruling in told:
        ruling.final_on = today_here()
    if overturned and case.restriction_id is not None:
        _lift(case, case.restriction_id)
    elif overturned and not is_moot(case):
        change = list_changes(case.member_id)[0]
        on = change.valid_from if change.status is MemberStatus.EXCLUDED else max(change.valid_from, today_here())
        move_member(SYSTEM, case.member, MemberStatus.ACTIVE, on=on, reason=case.number, document=case.number)
    close(case, Outcome.OVERTURNED if overturned else Outcome.STANDS)


def _lift(case: Case, restriction_id: int) -> None:
    restriction = get_restriction(restriction_id)
    if restriction.lifted_on is None:
        lift_restriction(SYSTEM, restriction, on=max(restriction.valid_from, today_here()), reason=case.number)


def prove(doing: Doing) -> None:
    """A proof may hold secrets of the business, so the complainant does not read it."""
    doing.case.proved, doing.entry.circle = True, Circle.MEMBER


def confirm_kept(doing: Doing) -> None:
    doing.case.told_rulings[-1].kept_on = today_here()
    close(doing.case, Outcome.BREACH)


def return_proof(doing: Doing) -> None:
    doing.case.proved, doing.entry.circle = False, Circle.MEMBER


def send_back(doing: Doing) -> None:
    """The panel decides whether the undertaking was broken; the member can answer to that."""
    doing.case.round += 1
    doing.case.answered = False
    enter(doing.case, State.PANEL)


def why_not(case: Case, person: Person) -> str:
    """Why somebody cannot sit on the bench that has the case; "" where it can."""
    sides = {each.side for each in case.sitters if each.user_id == person.user.id}
    if person.conflict or person.user.email.casefold() == case.email.casefold():
        return _("competes with the member, or is tied to a party")
    if person.is_staff or Side.OFFICE in sides:
        return _("prepares the case")
    return _("has sat on the other panel of this case") if sides - {BENCHES[case.state]} else ""


def seat(doing: Doing, *, people: Sequence[int]) -> None:
    _appoint(
        doing, [each for each in list_seat_holders(doing.case, BENCHES[doing.case.state]) if each.user.id in people]
    )


def stand_in(doing: Doing, *, name: str, email: str) -> None:
    """Appoint anybody for this case alone. An address that is known is that person's, however the name is written."""
    known = list_people(doing.case, func.lower(User.email) == email.lower())
    if not known and find_person(email.lower(), name) is not None:
        raise RuleBrokenError(_("The account of %(name)s is closed. Use another e-mail address.", name=name))
    named = [each for each in known if each.user.name == name]
    _appoint(doing, named or known or list_people(doing.case, User.id == add_user(SYSTEM, email=email, name=name).id))


def _appoint(doing: Doing, people: Sequence[Person]) -> None:
    case, side = doing.case, BENCHES[doing.case.state]
    if not people:
        raise InputError(_("Choose at least one person, or appoint a stand-in."))
    bench = dict(list_bench(case, side))
    for person in people:
        if why := (_("sits already") if person in bench.values() else why_not(case, person)):
            raise RuleBrokenError(_("%(name)s cannot sit: %(why)s.", name=person.user.name, why=why))
    check_bench([each.independent for each in (*bench.values(), *people)])
    for sitter in case.sitters:  # whose conflict ends later does not come back as a fourth
        sitter.out = sitter.out or (sitter.side is side and sitter not in bench)
    case.sitters.extend(Sitter(user_id=each.user.id, side=side) for each in people)
    doing.entry.about = ", ".join(each.user.name for each in people)


def replace(doing: Doing, *, user_id: int) -> None:
    """Take somebody off the bench; it reads the case no longer."""
    for sitter, person in list_bench(doing.case, BENCHES[doing.case.state]):
        if sitter.user_id == user_id:
            sitter.out, sitter.agrees, doing.entry.about = True, None, person.user.name
            return
    raise InputError(_("This person does not sit on the panel any more."))


def step_down(doing: Doing) -> None:
    replace(doing, user_id=doing.hand.user_id)


def draft(doing: Doing, *, seen: int = 0, **said: Any) -> None:
    """Write the ruling (``Terms``), in the place of the draft that was ``seen``. Who writes it agrees with it."""
    case, side, terms, earlier = doing.case, BENCHES[doing.case.state], Terms(**said), doing.case.draft
    _check_seen(case, seen)
    if case.source is not Source.SANCTION:
        shielded = case.promise is not None and case.promise.shields and not case.round
        highest = get_by_laws().highest_rung
        check_terms(terms, proposed=proposed_rung(case), highest=highest, shielded=shielded, today=today_here())
    case.rulings.append(Ruling(side=side, round=case.round, **asdict(terms)))
    db.session.flush()  # before the earlier one goes, so that it has another key
    if earlier is not None:
        case.rulings.remove(earlier)
    forget_answers(case)
    _answer(doing, agrees=True)


def confirm(doing: Doing, *, seen: int, agrees: bool) -> None:
    """The ruling is told once all three have answered, and two agree."""
    _check_seen(doing.case, seen)
    _answer(doing, agrees=agrees)


def _check_seen(case: Case, seen: int) -> None:
    if case.draft is not None and case.draft.id != seen:
        raise InputError(_("Somebody has written a new draft. Read it below, then send this form again."))


def _answer(doing: Doing, *, agrees: bool) -> None:
    case, side = doing.case, BENCHES[doing.case.state]
    doing.entry.circle, bench = own_circle(side), list_bench(case, side)
    for sitter, _person in bench:
        if sitter.user_id == doing.hand.user_id:
            sitter.agrees = agrees
    answers = [sitter.agrees for sitter, _person in bench]
    if has_fallen(answers):  # it stays on the page, to be written anew
        forget_answers(case)
        add_entry(case, CLOCK, Step.FALL).circle = own_circle(side)
    elif case.draft is not None and is_carried(answers):
        _tell(case, case.draft, ", ".join(person.user.name for _sitter, person in bench))


def _tell(case: Case, ruling: Ruling, names: str) -> None:
    """A ruling on an appeal is final at once; against another one the last day to appeal is fixed now."""
    ruling.told_on, ruling.signed_by = today_here(), names
    ruling.unanswered = not case.answered and ruling.side is Side.PANEL
    entry = add_entry(case, CLOCK, Step.RULE)
    entry.about = names
    if ruling.side is Side.APPEAL:
        make_final(case)
    else:
        enter(case, State.RULED)
        case.appeal_by = entry.day = case.due_on


@dataclass(frozen=True, slots=True)
class Complaint:
    """What somebody says of a member. ``tried``: they have asked it to put it right; ``sent``: a submission's key."""

    member_id: int
    happened_on: date
    text: str
    files: Sequence[Checked] = ()
    tried: bool = False
    name: str = ""
    email: str = ""
    name_shown: bool = False
    locale: str = ""
    sent: str = ""


def complain(hand: Hand, complaint: Complaint, source: Source, complainant_id: int | None = None) -> Case:
    """Receive a complaint; the member learns of it once it is admitted. The same form makes one case."""
    _check_day(complaint.happened_on)
    if (known := find_made(complaint.sent)) is not None:
        return db.session.get_one(Case, known)
    case = new_case(
        source,
        State.RECEIVED,
        **{name: getattr(complaint, name) for name in ("member_id", "happened_on", "tried", "name", "email", "locale")},
        name_shown=complaint.name_shown and bool(complaint.name),
        complainant_id=complainant_id,
        token=token_urlsafe(24) if source is Source.PERSON else None,
        told=source is Source.SELF,
    )
    with changing(case, hand, is_new=True):
        add_entry(case, hand, Step.COMPLAIN, complaint.text, complaint.files)
    note_made(complaint.sent, case.id)
    return case


def new_case(source: Source, state: State, **facts: Any) -> Case:
    today = today_here()
    number = f"C-{today.year}-{draw_number('case', today.year):03}"
    due_on = last_day(get_by_laws().days_for(state, source))
    case = Case(
        number=number, salt=token_hex(16), source=source, state=state, received_on=today, due_on=due_on, **facts
    )
    db.session.add(case)
    db.session.flush()
    return case


def _check_day(day: date) -> None:
    if day > today_here():
        raise InputError(_("This day is still to come. Enter the day on which it happened."))


def doubts_of(case: Case) -> list[str]:
    return list_doubts(case.entries[0].text, case.happened_on, case.received_on, get_by_laws().complain_months)


def correct(doing: Doing, *, member_id: int, happened_on: date) -> None:
    """Put right whom and which day the complaint is about."""
    case = doing.case
    _check_day(happened_on)
    if member_id != case.member_id and (case.told or member_id == case.complainant_id):
        raise InputError(_("This case cannot be about that member. Refuse it, and ask for a new complaint."))
    case.member_id, case.happened_on = member_id, happened_on
    doing.entry.circle = Circle.COMPLAINANT
    db.session.flush()
    db.session.expire(case, ["member"])


def admit(doing: Doing, *, clause: str, danger: bool = False) -> None:
    """Send it to the member. The parties talk first, unless they have, a name is withheld, or somebody is in danger."""
    case, clauses = doing.case, list_clauses(doing.case)
    if clause not in clauses:
        raise InputError(_("Choose the clause that the complaint is about."))
    if doubts_of(case) and not doing.entry.text:
        raise InputError(_("Give the reason why you admit this complaint."))
    question, in_force = clauses[clause]
    standard = question.held.standard
    case.standard_id, case.question, case.words = standard.id, question.key, question.clause.words
    case.clause = doing.entry.about = f"{standard.title}, {question.clause.code}"
    case.edition = question.held.edition.label
    case.promise = promise_of(case, question) if in_force else Promise.NOT_IN_FORCE
    bound = [each for each in list_parties(today_here()) if question.clause.binds_category(each.category_code)]
    case.few_bound, case.told = len(bound) < FEWEST_BOUND, True
    known = case.source is Source.MEMBER or case.name_shown
    talks = known and not (case.tried or danger) and get_by_laws().days_for(State.TALKS, case.source)
    enter(case, State.TALKS if talks else State.ANSWER)


def write(doing: Doing, *, private: bool = False) -> None:
    if private and doing.hand.side is not None:
        doing.entry.circle = own_circle(doing.hand.side)


def show_name(doing: Doing) -> None:
    doing.case.name_shown = True


def settle(doing: Doing) -> None:
    """It closes once both have said so."""
    say(doing.case, doing.hand.side, Stance.SETTLED)
    if not position_of(doing.case).without(Stance.SETTLED):
        close(doing.case, Outcome.SETTLED)


def disagree(doing: Doing) -> None:
    for side in PARTIES:
        say(doing.case, side, None)
    if doing.case.state is State.TALKS:
        enter(doing.case, State.ANSWER)


def answer(doing: Doing) -> None:
    """A late answer counts until the ruling: whoever has confirmed a draft does so again."""
    doing.case.answered = True
    forget_answers(doing.case)
    if doing.case.state is State.ANSWER:
        enter(doing.case, State.PANEL)


def reopen(doing: Doing) -> None:
    doing.case.answered = False
    enter(doing.case, State.ANSWER if doing.case.clause else State.RECEIVED)


def end(doing: Doing) -> None:
    """What is final stays so."""
    case = doing.case
    close(case, Outcome.BREACH if case.rung and case.source is not Source.SANCTION else Outcome.ENDED)


def extend(doing: Doing, *, day: date) -> None:
    if day <= (doing.case.due_on or day) or day < today_here():
        raise InputError(_("Choose a day after %(day)s.", day=max(doing.case.due_on or day, today_here())))
    doing.case.due_on = doing.entry.day = last_day(0, day)


def pause(doing: Doing) -> None:
    doing.case.paused_on = today_here()


def resume(doing: Doing) -> None:
    """The days of the pause are added."""
    case, today = doing.case, today_here()
    case.due_on = doing.entry.day = last_day((today - (case.paused_on or today)).days, case.due_on)
    case.paused_on = None


def set_by_laws(actor: Actor, figures: ByLaws) -> None:
    """Days that were told stay as they are."""
    before = asdict(get_by_laws())
    db.session.merge(ConductRules(id=1, **asdict(figures)))
    db.session.flush()
    record(actor, "conduct_rules.set", "conduct_rules", 1, before=before, after=asdict(figures))


def write_report(doing: Doing, *, report: str) -> None:
    """Show it to the parties; their days to read it begin anew with each text."""
    case = doing.case
    parties = [each.name for each in (case.member, case.complainant) if each]
    check_report(report, list_names(case), [*parties, case.email])
    case.report, case.report_text = Report.SHOWN, report
    case.preview_by = doing.entry.day = last_day(get_by_laws().preview_days)
    for side in PARTIES:
        say(case, side, None)
    if case.state is State.CLOSED:
        case.due_on = case.preview_by


def note_seen(doing: Doing) -> None:
    say(doing.case, doing.hand.side, Stance.SEEN)


def publish(doing: Doing) -> None:
    """Published again, it names the member no longer than it would have."""
    case = doing.case
    case.report, case.published_on = Report.PUBLISHED, case.published_on or today_here()
    if case.state is State.CLOSED:
        case.due_on = None


def keep_back(doing: Doing) -> None:
    doing.case.report = Report.KEPT_BACK


def plead(doing: Doing) -> None:
    """What the member wants the assembly to read; it names no person either."""
    check_report(doing.entry.text, list_names(doing.case), [doing.case.email])
    doing.entry.circle = Circle.MEMBER


def propose_exclusion(doing: Doing) -> None:
    """Draft the motion from the report and the member's own statement, under the assembly's rule for sanctions."""
    case = doing.case
    assemblies = [body.id for body in list_bodies() if body.kind is BodyKind.ASSEMBLY]
    purposes = ("sanction", "ordinary")
    fitting = (find_profile_for(purpose, today_here(), body_id=key) for purpose in purposes for key in assemblies)
    if (rule := next(filter(None, fitting), None)) is None:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    statements = [each.text for each in case.entries if each.step is Step.PLEAD]
    with translated_for():
        named = {"name": case.member.name, "number": case.number}
        title, mover = gettext("Exclusion of %(names)s", names=case.member.name), gettext("Complaints panel")
        parts = [
            gettext("%(name)s is excluded from the cluster. The reason is the report of case %(number)s:", **named),
            case.report_text,
            gettext("The member may speak before the vote, and does not vote."),
            *([gettext("The statement of the member:"), statements[-1]] if statements else []),
        ]
    subject = SubjectDraft("other", case.number, case.member.name)
    motion = draft_motion(SYSTEM, title=title, text="\n\n".join(parts), mover=mover, subjects=[subject])
    case.exclusion = Exclusion.PROPOSED  # first: the vote asks who has a conflict of interest
    case.vote_id = prepare_vote(SYSTEM, motion, rule).id


def exclude(doing: Doing) -> None:
    """Carry out what the assembly has decided."""
    case = doing.case
    decision = get_vote_detail(case.vote_id or 0).decision
    doing.entry.about = decision.number if decision else ""
    move_member(
        SYSTEM, case.member, MemberStatus.EXCLUDED, on=today_here(), reason=case.number, document=doing.entry.about
    )


EFFECTS: Mapping[Step, Callable[..., None]] = {
    Step.ADMIT: admit,
    Step.REFUSE: lambda doing: close(doing.case, Outcome.REFUSED),
    Step.CORRECT: correct,
    Step.WRITE: write,
    Step.NAME: show_name,
    Step.SETTLE: settle,
    Step.DISAGREE: disagree,
    Step.ANSWER: answer,
    Step.WITHDRAW: lambda doing: close(doing.case, Outcome.WITHDRAWN),
    Step.REOPEN: reopen,
    Step.END: end,
    Step.EXTEND: extend,
    Step.PAUSE: pause,
    Step.RESUME: resume,
    Step.SEAT: seat,
    Step.STAND_IN: stand_in,
    Step.REPLACE: replace,
    Step.STEP_DOWN: step_down,
    Step.DRAFT: draft,
    Step.CONFIRM: confirm,
    Step.GO_ON: go_on,
    Step.ACCEPT: accept,
    Step.APPEAL: appeal,
    Step.LETTER: appeal,
    Step.DROP_APPEAL: drop_appeal,
    Step.PROVE: prove,
    Step.KEPT: confirm_kept,
    Step.NOT_KEPT: return_proof,
    Step.BACK: send_back,
    Step.REPORT: write_report,
    Step.SEEN: note_seen,
    Step.PUBLISH: publish,
    Step.KEEP_BACK: keep_back,
    Step.PLEAD: plead,
    Step.PROPOSE: propose_exclusion,
    Step.EXCLUDE: exclude,
}


def take(hand: Hand, case: Case, step: Step, text: str = "", files: Sequence[Checked] = (), **given: Any) -> None:
    """Take a step, with what its effect asks for; RuleBrokenError where it is not this side's, or not now."""
    if hand.side is None:
        raise NotAllowedError
    with changing(case, hand):
        check_step(position_of(case), step, hand.side)
        if hand.side is Side.OFFICE and all(each.user_id != hand.user_id for each in case.sitters):
            case.sitters.append(Sitter(user_id=hand.user_id, side=Side.OFFICE))
        entry = add_entry(case, hand, step, text, files)
        EFFECTS[step](Doing(hand, case, entry), **given)
        _check_name_withheld(case, entry)


def _check_name_withheld(case: Case, entry: CaseEntry) -> None:
    """Only the office is stopped: to any other side the refusal would confirm a guess."""
    passed_on = entry.side is Side.OFFICE and Side.MEMBER in READERS[entry.circle]
    if passed_on and not case.name_shown and names_in(entry.text, [case.name, case.email]):
        raise InputError(_("The member must not learn who complained. Write “the complainant” instead."))
