"""Plan a table of offices: who each row means, which seat, and whether that person may hold it."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.messages import gettext as _
from govern.moving_in.rules.plans import Answer, CellError, Plan, Proposal, in_column, member_id_in
from govern.moving_in.rules.rows import Row, find_meaning
from govern.moving_in.rules.seating import (
    PlannedBody,
    PlannedSeat,
    Tenure,
    choose_body,
    choose_seat,
    list_named_seats,
    names_chair,
    propose_seat,
    read_answer,
    read_number,
)
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.actions.people import check_seat_owner
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.leaving import list_belongings
from govern.people.accounts.queries.mailboxes import choose_person, is_usable_address
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.terms import Term, list_terms
from govern.people.accounts.queries.validity import stands_on
from govern.people.accounts.rules.appointments import check_other
from govern.people.accounts.rules.names import NO_ADDRESS
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import list_bodies, list_seats
from govern.people.bodies.rules import BodyKind, check_share
from govern.people.members.queries.register import list_names
from govern.people.members.rules.lookup import index_by_code_and_name
from govern.people.members.rules.periods import last_day
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.tables.headings import key_of

KEEPS_BOOKS = "keeps_books"
"""A column, and an answer about a row: its new seat carries the role of treasurer."""


@dataclass(frozen=True, slots=True)
class Office:
    """A term to store. ``user`` is None for somebody new; ``stays``: in office after ``last`` until followed."""

    row: Row
    email: str
    user: User | None
    last: date | None
    stays: bool
    role: Role = Role.SEAT
    body: PlannedBody | None = None
    seat: PlannedSeat | None = None


def list_offices() -> list[Term]:
    """Return the terms of all seats and offices, with those that are not accepted yet, oldest first."""
    terms = [term for term in list_terms(awaited=True) if term.appointment.kind in {Capacity.SEAT, Capacity.OFFICE}]
    return terms[::-1]


def plan_offices(actor: Actor, rows: Sequence[Row]) -> Plan[Office]:
    board_name = _find_unnamed_board(rows)
    if board_name:
        rows = [_put_on_board(row, board_name) for row in rows]
    planner = _Planner(actor, rows)
    plan = planner.plan
    if board_name:
        plan.notes.append(
            _(
                "The list does not specify a governing body, so the seats will be added to %(body)s. "
                "To use a different body, add a column called “Body”.",
                body=board_name,
            )
        )
    for row in sorted(rows, key=planner.rank_row):
        with plan.checking(row):
            planner.plan_row(row)
    planner.note_those_staying()
    if any(office.seat and office.seat.id and office.row["first_day"] < planner.today for office in plan.items):
        plan.notes.append(
            _(
                "The attendance lists in draft minutes will be updated to match these dates. Check the quorum "
                "and the chair shown in those minutes."
            )
        )
    new_bodies = [body.name for body in planner.bodies if body.id is None]
    if new_bodies:
        plan.notes.append(_("New governing bodies: %(names)s.", names=new_bodies))
    endless = [body.name for body in planner.bodies if body.id is None and not body.term_months]
    if endless:
        plan.notes.append(
            _(
                "Future terms of office in %(names)s will have no end date until you set their length under “Board "
                "and committees”.",
                names=endless,
            )
        )
    plan.notes.append(
        _(
            "New office holders will not be emailed or given access yet. "
            "In the next step, you will choose when to send the invitations."
        )
    )
    return plan


def _find_unnamed_board(rows: Sequence[Row]) -> str:
    """Return the board that a list of seats without any body must mean, because it has those seats or none; or ""."""
    if any(row["body"] for row in rows) or all(_find_officer(row) for row in rows):
        return ""
    boards = [body for body in list_bodies() if body.kind is BodyKind.BOARD]
    if not boards:
        return in_cluster_language(_("Board"))
    if len(boards) > 1:
        return ""
    labels = {key_of(seat.label) for seat in list_seats(boards[0].id)}
    if not labels or all(key_of(row["office"]) in labels or _find_officer(row) for row in rows):
        return boards[0].name
    return ""


def _put_on_board(row: Row, name: str) -> Row:
    # Published lists name the auditors below the board, on which they do not sit.
    if _find_officer(row) == Role.AUDITOR:
        return row
    # Such a row is refused until it names its body.
    for word in key_of(row["office"]).split():
        if find_meaning(word, "other_bodies") or find_meaning(word, "body_kinds") == BodyKind.COMMITTEE:
            return row
    return Row(row.number, {**row.values, "body": name, "body_kind": BodyKind.BOARD.value})


def _find_officer(row: Row) -> str | None:
    """Return the role that a title names. Auditors often have longer ones, such as "Revisor de Cuentas 1"."""
    first_word, *others = key_of(row["office"]).split() or [""]
    is_substitute = any(find_meaning(word, "seat_names") == "substitute" for word in others)
    if find_meaning(first_word, "officers") == Role.AUDITOR and not is_substitute:
        return Role.AUDITOR
    return find_meaning(row["office"], "officers")


def _offer_books(proposal: Proposal, seat: PlannedSeat) -> Proposal:
    """Add the answer that lets the seat carry the role. A title alone gives no rights, so it does not preselect it."""
    seat_only = proposal.answers[proposal.chosen]
    words = _("%(seat)s, with the role of treasurer", seat=seat_only.words)
    answers = {key: Answer(each.words, {**each.cells, KEEPS_BOOKS: "no"}) for key, each in proposal.answers.items()}
    answers[KEEPS_BOOKS] = Answer(words, {**seat_only.cells, KEEPS_BOOKS: "yes"})
    return replace(proposal, answers=answers, chosen=KEEPS_BOOKS if seat.carries_treasurer else proposal.chosen)


class _Planner:
    """What is in Govern, and what the rows so far add to it."""

    def __init__(self, actor: Actor, rows: Sequence[Row]) -> None:
        self.actor = actor
        self.today = today_here()
        self.plan = Plan[Office]()
        members = list_names()
        self.member_ids = index_by_code_and_name(members)
        self.member_names = {member.id: member.name for member in members}
        self.people_at: dict[str, list[User]] = defaultdict(list)
        for user in db.session.scalars(select(User)):
            self.people_at[user.email].append(user)
        # Invited delegates count too: while an association moves in, hardly anybody has accepted yet.
        self.acts_for: dict[int, set[int]] = defaultdict(set)
        for appointment in db.session.scalars(select(Appointment).where(stands_on(self.today))):
            if appointment.member_id is not None:
                self.acts_for[appointment.user_id].add(appointment.member_id)
        self.emails_of: dict[str, set[str]] = defaultdict(set)
        for row in rows:
            if is_usable_address(row["email"]):
                self.emails_of[key_of(row["name"])].add(row["email"].lower())
        self.without_body = {key_of(row["name"]) for row in rows if not row["body"] and not self.has_ended(row)}
        self.with_chair_row = {key_of(row["body"]) for row in rows if names_chair(row)}
        self.stored_holders: set[tuple[str, str]] = set()
        self.officers: dict[Role, list[Tenure]] = defaultdict(list)
        self.bodies: list[PlannedBody] = []
        self._load_holders()

    def _load_holders(self) -> None:
        bodies = {}
        for body in list_bodies():
            bodies[body.id] = PlannedBody(
                body.name, body.kind, body.code, body.term_months, body.stays, body.most_seats, id=body.id
            )
        self.bodies += bodies.values()
        seats = {}
        for seat in db.session.scalars(select(Seat).order_by(Seat.position)):
            seats[seat.id] = PlannedSeat(
                seat.position, seat.label, seat.facts, seat.member_id, seat.id, carries_treasurer=seat.carries_treasurer
            )
            bodies[seat.body_id].seats.append(seats[seat.id])
        for term in list_offices():
            tenure = self._tenure(term.user.name, term.user, term.first, term.ends, stays=term.last is None)
            if term.appointment.seat_id is None:
                self.officers[term.appointment.role].append(tenure)
            else:
                planned = seats[term.appointment.seat_id]
                planned.tenures.append(tenure)
                self.stored_holders.add((key_of(tenure.name), key_of(planned.label)))

    def _tenure(self, name: str, user: User | None, first: date, last: date | None, *, stays: bool) -> Tenure:
        stays_after = last if stays else None
        last = last or date.max
        if stays:
            last = max(last, self.today)
        tenure = Tenure(name, first, last, stays_after=stays_after, is_past=last < self.today)
        if user is None:
            return tenure
        return replace(tenure, name=user.name, user_id=user.id, members=frozenset(self.acts_for[user.id]))

    def rank_row(self, row: Row) -> tuple[bool, bool]:
        """Put today's holders first, who say which seats a new body has; and first of all those who keep their seat."""
        is_newcomer = (key_of(row["name"]), key_of(row["office"])) not in self.stored_holders
        return self.has_ended(row), is_newcomer

    def has_ended(self, row: Row) -> bool:
        stays = find_meaning(row["stays"], "yes_or_no") == "yes"
        return row["last_day"] is not None and row["last_day"] < self.today and not stays

    def plan_row(self, row: Row) -> None:
        if row["last_day"] and row["last_day"] < row["first_day"]:
            raise CellError("last_day", _("The end date is before the start date. Change one of them."))
        email, user = self._find_person(row)
        office = Office(row, email, user, row["last_day"], stays=bool(read_answer(row, "stays")))
        if row["body"]:
            self._plan_seat(office)
        else:
            self._plan_officer(office)

    def _find_person(self, row: Row) -> tuple[str, User | None]:
        email = row["email"].lower()
        in_other_rows = self.emails_of[key_of(row["name"])]
        if not email and len(in_other_rows) == 1:
            [email] = in_other_rows
        if not email and self.has_ended(row):
            namesakes = [user for user in self.people_at[NO_ADDRESS] if key_of(user.name) == key_of(row["name"])]
            return "", namesakes[0] if namesakes else None
        if not is_usable_address(email):
            raise CellError("email", _("Enter an email address like name@example.org."))
        user = choose_person(self.people_at[email], row["name"])
        others = [other.name for other in self.people_at[email] if other.active]
        if user is None and others and not self.has_ended(row):
            why = _(
                "This email address belongs to %(names)s. Use that name, or go to People and invite the person "
                "named in this row.",
                names=others,
            )
            raise CellError("email", why)
        return email, user

    def _is_known(self, row: Row, tenure: Tenure, others: Sequence[Tenure]) -> bool:
        """Skip a term that is there already. Refuse one that the same person has with other days."""
        own = [other for other in others if key_of(other.name) == key_of(tenure.name)]
        for other in own:
            # A successor who begins on the last day has ended the stored term on the day before.
            ends_alike = (tenure.last - other.last).days in {0, 1}
            if other.first == tenure.first and (row["last_day"] is None or ends_alike):
                self.plan.skip(row, _("Already in Govern, or in an earlier row"))
                return True
        for other in own:
            if other.overlaps(tenure):
                why = _(
                    "%(name)s is already recorded in this office with different dates, starting on %(day)s. "
                    "Correct this row or the dates of the existing term.",
                    name=other.name,
                    day=other.first,
                )
                raise CellError("first_day", why)
        return False

    def _plan_officer(self, office: Office) -> None:
        row = office.row
        meaning = _find_officer(row)
        if meaning is None:
            why = _("Enter the governing body. It is required for everybody except treasurers, auditors and observers.")
            raise CellError("body", f"{row['office']} ({row['name']}): {why}")
        if office.stays:
            raise CellError(
                "stays", _("This column applies only to seats on a governing body. Leave it empty in this row.")
            )
        role = Role(meaning)
        tenure = self._tenure(row["name"], office.user, row["first_day"], office.last, stays=False)
        if not self._is_known(row, tenure, self.officers[role]):
            self.officers[role].append(tenure)
            self._add(replace(office, role=role))

    def _plan_seat(self, office: Office) -> None:
        row = office.row
        body = choose_body(row, self.bodies)
        body.has_chair_row = key_of(row["body"]) in self.with_chair_row
        if body.is_blank:
            body.term_months = body.term_months or read_number(row, "term_months")
        if office.last is None:
            stays = office.stays if row["stays"] else body.stays
            office = replace(office, last=last_day(row["first_day"], body.term_months), stays=stays)
        tenure = self._tenure(row["name"], office.user, row["first_day"], office.last, stays=office.stays)
        holders = [holder for seat in list_named_seats(row, body) for holder in seat.tenures]
        if self._is_known(row, tenure, holders):
            return
        if row["last_day"] is None and office.last and office.last < self.today:
            raise CellError(
                "last_day",
                _(
                    "The term of office that started on this date ended on %(day)s. Enter the end date.",
                    day=office.last,
                ),
            )
        seat = choose_seat(row, body, tenure, is_past=self.has_ended(row))
        if seat not in body.seats and row["member"]:
            seat.member_id = member_id_in(row, self.member_ids)
        if not self.has_ended(row):
            with in_column("name"):
                self._check_sitter(office.user, body, seat, tenure)

        if body not in self.bodies:
            self.bodies.append(body)
        is_new = seat not in body.seats
        if is_new:
            seat.carries_treasurer = bool(read_answer(row, KEEPS_BOOKS))
        offers_books = is_new and (seat.carries_treasurer or self._may_keep_books(office))
        if is_new:
            body.seats.append(seat)
            proposal = propose_seat(row, seat)
            self.plan.proposals.append(_offer_books(proposal, seat) if offers_books else proposal)
        self._note_handover(body, seat, tenure)
        seat.tenures.append(tenure)
        role = Role.CHAIR if seat.facts.is_chair else Role.SEAT
        self._add(replace(office, role=role, body=body, seat=seat), offers_books=offers_books)

    def _may_keep_books(self, office: Office) -> bool:
        """Tell whether a seat's row names today's treasurer, who has no row for that role."""
        is_running = office.last is None or office.last >= self.today
        has_second_row = key_of(office.row["name"]) in self.without_body
        return _find_officer(office.row) == Role.TREASURER and is_running and not has_second_row

    def _note_handover(self, body: PlannedBody, seat: PlannedSeat, tenure: Tenure) -> None:
        staying = seat.find_previous(tenure)
        if staying is None or not staying.gives_way_to(tenure) or key_of(staying.name) == key_of(tenure.name):
            return
        self.plan.notes.append(
            _(
                "%(successor)s replaces %(name)s (%(seat)s) from %(day)s. "
                "We will email %(name)s now, unless they have never been invited to Govern.",
                successor=tenure.name,
                name=staying.name,
                seat=seat.label,
                day=tenure.first,
            )
        )
        if staying.user_id is None or body.id is None:
            return
        belongings = list_belongings(self.actor, get_user(staying.user_id))
        if tasks := [str(belonging.label) for belonging in belongings if belonging.body_id == body.id]:
            self.plan.notes.append(
                _(
                    "%(name)s is still responsible for the following: %(what)s.",
                    name=staying.name,
                    what="; ".join(tasks),
                )
            )

    def note_those_staying(self) -> None:
        """Name whoever has outstayed their term in a body that the list fills, and gets no successor from it."""
        running = [office for office in self.plan.items if not self.has_ended(office.row)]
        filled = {office.seat for office in running}
        for body in dict.fromkeys(office.body for office in running if office.body):
            for seat in body.seats:
                latest = max(seat.tenures, key=lambda tenure: tenure.first, default=None)
                if seat not in filled and latest and (latest.stays_after or date.max) <= self.today:
                    self.plan.notes.append(_("%(name)s keeps the seat %(seat)s.", name=latest.name, seat=seat.label))

    def _check_sitter(self, user: User | None, body: PlannedBody, seat: PlannedSeat, tenure: Tenure) -> None:
        """Check what an invitation checks, counting the seats that earlier rows take."""
        if user is not None:
            check_other(Role.SEAT, self.actor, user.id)
            if seat.id is not None and seat.member_id is not None:
                check_seat_owner(user, seat.id, self.today)
        from_today = replace(tenure, first=max(tenure.first, self.today))
        for member_id in _counts_for(seat, tenure):
            others = [other for other in body.seats if other is not seat]
            held = [other.label for other in others if member_id in _counts_for(other, other.find_holder(from_today))]
            check_share(body.most_seats, self.member_names[member_id], held, tenure.name)

    def _add(self, office: Office, *, offers_books: bool = False) -> None:
        row = office.row
        remarks: list[str] = [_("previous holder") if self.has_ended(row) else _("to be invited")]
        shown = {"email": office.email, "last_day": office.last}
        if office.body and office.seat:
            shown["body"] = office.body.name
            if office.seat.id is not None:
                remarks.append(office.seat.facts.words)
            if office.seat.id is None and len(office.seat.tenures) == 1:
                remarks.append(_("new seat"))
            # The page of the body says that holders stay, so the exception has to be said.
            if office.body.stays and office.last and not office.stays and not self.has_ended(row):
                remarks.append(_("will leave office on the end date, unless “Stays until replaced” is set to yes"))
            if offers_books:
                remarks.append(_("choose below whether the seat includes the role of treasurer"))
            elif not self.has_ended(row):
                remarks += self._describe_books(row, office.seat)
        else:
            remarks.append(str(ROLE_NAMES[office.role]))
        self.plan.add(row, office, " · ".join(map(str, remarks)), **shown)

    def _describe_books(self, row: Row, seat: PlannedSeat) -> list[str]:
        """Say that the holder will read the books, or how they could where the row suggests that they should."""
        if seat.carries_treasurer:
            return [_("with the role of treasurer")]
        if key_of(row["name"]) in self.without_body:
            return []
        officer = _find_officer(row)
        if officer == Role.TREASURER or read_answer(row, KEEPS_BOOKS):
            return [_("will get the seat but not the role of treasurer, which you can add on the seat's page")]
        if officer:
            how = _(
                "will get the seat but no access to the accounts; to give access, add a second row with the same "
                "office and leave the governing body empty"
            )
            return [how]
        return []


def _counts_for(seat: PlannedSeat, holder: Tenure | None) -> frozenset[int]:
    """Return the members that a seat counts for: those of its holder, or else the one it belongs to."""
    if holder is not None and holder.members:
        return holder.members
    return frozenset([seat.member_id] if seat.member_id else [])
