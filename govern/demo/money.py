"""The fee scale, this year's bills, who paid, and who did not and was reminded."""

from datetime import date

from govern.demo.books import IBAN, MINOR
from govern.demo.founding import World
from govern.demo.people import BANDS, CATEGORIES, FINANCE, GUIDE, ORGANISATIONS
from govern.demo.timeline import ZONE
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import Received, record_payments
from govern.finance.dues.actions.replacing import keep_invoices
from govern.finance.dues.actions.requests import ask_relief
from govern.finance.dues.actions.tariffs import adopt_tariff
from govern.finance.dues.queries.differences import list_differences
from govern.finance.dues.queries.tariffs import list_assessments
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dunning.actions.sending import ask_sending, send_in_worker
from govern.finance.dunning.actions.sending import note_posted as note_letter_posted
from govern.finance.dunning.actions.terms import pause_reminders, set_terms
from govern.finance.dunning.queries import list_notices
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.actions.sending import note_posted
from govern.finance.invoices.rules.sender import INVOICES, Sender
from govern.kernel import clock
from govern.services.cluster.queries import get_cluster

OVERPAID = {"M05": 40 * MINOR}
LEVELS = (Level(15), Level(45), Level(75))
TOLERANCE = 5_00
# Who pays in two halves: the amount of each, and the day relative to D on which the second is due.
HALVES = {GUIDE: (1020 * MINOR, 7), "M11": (510 * MINOR, -3), "M19": (225 * MINOR, -35)}
PAYS_INTO_BANK = "M11"
"""Its second half waits in the bank's list."""


def plan(world: World) -> None:
    line = world.timeline
    billed = line.budget_adopted + 5
    line.add_on(-325, 9, lambda: say_who_bills(world))
    line.add_on(-325, 10, lambda: adopt_fee_scale(world))
    line.add_on(-325, 11, lambda: set_reminder_terms(world, None))
    line.add_on(line.budget_adopted - 20, 10, lambda: _assess(world))
    line.add_on(billed, 10, lambda: _bill(world, first_due=line.on(billed + 14)))
    line.add_on(billed + 15, 11, lambda: _record_payments(world, first_day=billed + 3))
    line.add_on(-30, 11, lambda: sign_mandate(world))
    line.add_on(-15, 9, lambda: send_reminders(world))
    line.add_on(-12, 15, lambda: ask_for_instalments(world))


def _assess(world: World) -> None:
    """Open the year that is billed, and that of the vote on its budget, since weights follow the year."""
    for year in sorted({clock.today(ZONE).year, world.timeline.dues_year}):
        open_year(world.staff(FINANCE), year)


def _bill(world: World, first_due: date) -> None:
    line = world.timeline
    staff = world.staff(FINANCE)
    instalments = {}
    for code, (half, second_due) in HALVES.items():
        instalments[world.members[code].id] = [(first_due, half), (line.on(second_due), half)]
    invoices = issue_invoices(staff, line.dues_year, issued_on=clock.today(ZONE), instalments=instalments)
    note_posted(staff, invoices)
    # A first half can be due before the day that the fee scale names.
    if early := [difference.fingerprint for difference in list_differences(line.dues_year)]:
        keep_invoices(staff, line.dues_year, early, reason="These members asked to pay in two halves.")


def _record_payments(world: World, first_day: int) -> None:
    """Two members pay each day, and the secretariat enters them all together."""
    line = world.timeline
    owed = {assessment.member_id: assessment.amount_minor for assessment in list_assessments(line.dues_year)}
    received = []
    for place, organisation in enumerate(ORGANISATIONS):
        code = organisation.code
        member = world.members[code]
        if code in HALVES:
            amount, _second_due = HALVES[code]
        else:
            amount = owed[member.id] + OVERPAID.get(code, 0)
        day = line.on(first_day + place // 2)
        if code == PAYS_INTO_BANK:
            # Early in the year, one payment of the same amount would make the bank's line look like its repeat.
            received.append(Received(member.id, day, 200 * MINOR, f"Dues {code}"))
            amount -= 200 * MINOR
        received.append(Received(member.id, day, amount, f"Dues {code}"))
    record_payments(world.staff(FINANCE), received)


def say_who_bills(world: World) -> None:
    """Account and identifiers are those of examples: their digits are right and they belong to nobody."""
    sender = Sender(
        issues=INVOICES,
        seller=get_cluster().name,
        address="Lighthouse Street 12\n8000-123 Aurel",
        country="PT",
        registration="AC-2019-0412",
        exemption="Membership dues are outside the scope of VAT.",
        iban=IBAN,
        bic="CGDIPTPL",
        creditor_id="PT45ZZZ100001",
        terms="Payable in full. To pay in instalments, ask the secretariat before the due date.",
    )
    set_billing(world.staff(FINANCE), sender, from_day=world.timeline.on(-325))


def sign_mandate(world: World) -> None:
    """M11 signs a mandate; nobody has collected with it yet."""
    member = world.members["M11"]
    add_mandate(
        world.staff(FINANCE),
        member,
        scheme=Scheme.CORE,
        iban="DE89370400440532013000",
        holder=member.name,
        signed_on=clock.today(ZONE),
    )


def adopt_fee_scale(world: World) -> None:
    year = world.timeline.dues_year
    adopt_tariff(
        world.staff(FINANCE),
        name=f"Fee scale {year}",
        from_year=year - 1,
        currency="EUR",
        rules=[
            (world.categories[code], unit, fixed * MINOR, per_unit * MINOR, cap * MINOR)
            for code, (_name, unit, _college, fixed, per_unit, cap) in CATEGORIES.items()
        ],
        bands=[(None if below is None else below * MINOR, votes) for below, votes in BANDS],
        adopted_by="General assembly",
    )


def set_reminder_terms(world: World, bank_days: int | None) -> None:
    set_terms(world.staff(FINANCE), Terms(LEVELS, TOLERANCE, bank_days))


def send_reminders(world: World) -> None:
    run = ask_sending(world.staff(FINANCE))
    send_in_worker({"run": run.id})
    # No mail server takes part in the story, and a reminder counts only once it has got out.
    for notice in list_notices():
        if notice.run_id == run.id:
            note_letter_posted(world.staff(FINANCE), notice, on=notice.sent_on)


def ask_for_instalments(world: World) -> None:
    """M19 asks for instalments and waits for an answer; reminders stop meanwhile."""
    day = world.timeline.on(-12)
    member = world.members["M19"]
    reason = "Talks about instalments"
    pause_reminders(world.staff(FINANCE), member, until_on=world.timeline.on(10), reason=reason, today=day)
    ask_relief(
        world.delegate("M19"),
        member,
        kind=ReliefKind.PLAN,
        parts=3,
        valid_from=world.timeline.on(14),
        reason="Two cancelled seasons; we can pay monthly",
        today=day,
    )
