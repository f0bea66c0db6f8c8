"""Each thing that the secretariat can create in the demo, and how a slip in it is put right."""

from dataclasses import dataclass


class Way:
    """Links to follow; the last address is that of a form, sent with ``typed``.

    ``{id}`` is the thing's key, ``{meeting}`` that of the newest meeting, ``{entry}`` that of the newest money.
    ``press``: the name of a button.
    """

    def __init__(self, *addresses, press="", **typed):
        self.press = press
        self.addresses = addresses
        self.typed = {name.replace("__", "-"): value for name, value in typed.items()}


@dataclass
class Thing:
    """Without a way of its own, a typo or a wrong date is put right as a duplicate is, and entered again.

    ``duplicate`` is None where a second entry takes the place of the first.
    """

    table: str
    create: Way
    shown: str
    duplicate: Way | None
    typo: Way | None = None
    date: Way | None = None
    first: Way | None = None
    """What has to be there before the thing can be created."""


TYPO, RIGHT = "Harbuor", "Harbour"
PAST, EARLIER, TODAY, SOON, LATER = "2026-11-10", "2026-11-09", "2026-11-20", "2027-02-10", "2027-02-11"
ANSWERS = {f"answer_{number}": "Yes" for number in range(1, 5)}
MEETING = Way(
    "/meetings/new",
    body="2",
    title=TYPO,
    day=SOON,
    starts="10:00",
    ends="11:00",
    place="Hall",
    agenda="Welcome",
)
WHY = "Entered twice"


def labelled(table, create, shown, address, *, label="name", day=None, edit="/edit"):  # noqa: PLR0913
    """A thing in a list, whose page for editing leads to the one that deletes it."""
    date = Way(address + edit, **day) if day else None
    return Thing(
        table, create, shown, Way(address + edit, f"{address}/delete"), Way(address + edit, **{label: RIGHT}), date
    )


def with_page(table, create, address, *, label="name", day=None, edit="/edit"):  # noqa: PLR0913
    """A thing with a page of its own, which offers both."""
    date = Way(address + edit, **day) if day else None
    return Thing(table, create, address, Way(f"{address}/delete"), Way(address + edit, **{label: RIGHT}), date)


def task(create):
    cancel = Way("/tasks/{id}/cancel", cancel__note=WHY, cancel__mistake="y")
    return Thing(
        "task",
        create,
        "/tasks/{id}",
        cancel,
        Way("/tasks/{id}/edit", title=RIGHT),
        Way("/tasks/{id}/edit", due_on=LATER),
    )


def draft(create):
    return Thing("vote", create, "/votes/{id}", Way("/votes/{id}/delete"))


def person(create):
    return Thing(
        "user", create, "/people/{id}", Way("/people/{id}/delete"), Way("/members/people/{id}/edit", name=RIGHT)
    )


THINGS = {
    "members.new": with_page(
        "member",
        Way("/members/new", name=TYPO, code="X1", category="CLI", joined_on=PAST),
        "/members/{id}",
        day={"joined_on": EARLIER},
    ),
    "members.new_category": labelled(
        "category",
        Way("/members/categories/new", name=TYPO, code="X1"),
        "/members/categories",
        "/members/categories/{id}",
    ),
    "members.new_college": labelled(
        "college", Way("/members/colleges/new", name=TYPO, code="X1"), "/members/categories", "/members/colleges/{id}"
    ),
    "members.new_class": labelled(
        "membership_class",
        Way("/members/classes/new", name=TYPO, code="X1"),
        "/members/classes",
        "/members/classes/{id}",
        edit="",
    ),
    "members.new_licence": labelled(
        "licence",
        Way("/members/4/licences/new", number=TYPO, valid_to=SOON),
        "/members/4",
        "/members/licences/{id}",
        label="number",
        day={"valid_to": LATER},
    ),
    "members.renew_licence": labelled(
        "licence", Way("/members/licences/4/renew", number=TYPO), "/members/4", "/members/licences/{id}", label="number"
    ),
    "members.new_site": Thing(
        "site",
        Way("/members/4/sites/new", name=TYPO),
        "/members/4",
        Way("/members/sites/{id}/remove"),
        Way("/members/sites/{id}/edit", name=RIGHT),
    ),
    "members.criteria": Thing(
        "criterion",
        Way("/members/criteria", question=TYPO),
        "/members/criteria",
        Way("/members/criteria/{id}/retire"),
        Way("/members/criteria/{id}/edit", question=RIGHT),
    ),
    "members.new_minimum": Thing(
        "composition_minimum",
        Way("/members/composition/new", label=TYPO, category="CLI", least="1"),
        "/members/composition",
        Way("/members/composition/{id}/remove"),
        Way("/members/composition/{id}/edit", label=RIGHT),
    ),
    "members.new_application": Thing(
        "application",
        Way(
            "/members/applications/new?category=CLI", name=TYPO, contact="Ana Reis", email="ana@quay.example", **ANSWERS
        ),
        "/members/applications/{id}",
        Way("/members/applications/{id}/withdraw"),
        Way("/members/applications/{id}/edit", name=RIGHT),
    ),
    "members.restrict": Thing(
        "restriction",
        Way("/members/5/restrict", valid_from=TODAY, reason=TYPO, document="A"),
        "/members/5/history",
        Way("/members/restrictions/{id}/lift", reason=WHY),
    ),
    "members.status": Thing(
        "status_change",
        Way("/members/6/status", status="suspended", on=SOON, reason=TYPO),
        "/members/6",
        Way("/members/6/status", status="active", reason=WHY),
    ),
    "overview.leaving": Thing(
        "status_change",
        Way("/members/7/leaving", on="2027-12-31", notice_on=PAST, reason=TYPO),
        "/members/7",
        Way("/members/7/status", status="active", reason=WHY),
    ),
    "members.new_representative": person(
        Way("/members/4/representatives/new", name=TYPO, email="a@quay.example", role="dues_contact", document="A")
    ),
    "people.new": person(Way("/people/invite", name="Ana Ries", email="b@quay.example", role="observer", document="A")),
    "bodies.new": with_page("body", Way("/bodies/new", name=TYPO, kind="committee"), "/bodies/{id}"),
    "bodies.new_seat": labelled(
        "seat", Way("/bodies/2/seats/new", label=TYPO), "/bodies/2", "/bodies/seats/{id}", label="label", edit=""
    ),
    "interests.new": Thing(
        "interest", Way("/interests/new", code="L3", note=TYPO, since=PAST), "/interests/", Way("/interests/{id}/end")
    ),
    "cluster.new_department": labelled(
        "department",
        Way("/settings/departments/new", name=TYPO),
        "/settings/departments",
        "/settings/departments/{id}",
    ),
    "cluster.holidays": Thing(
        "holiday",
        Way("/settings/holidays", one__name=TYPO, one__on=SOON),
        "/settings/holidays",
        Way("/settings/holidays/{id}/remove"),
    ),
    "ledger.create_account": Thing(
        "account",
        Way("/ledger/accounts", code="9990", name=TYPO),
        "/ledger/accounts/9990",
        Way("/ledger/accounts/9990/edit", "/ledger/accounts/9990/close"),
        Way("/ledger/accounts/9990/edit", name=RIGHT),
    ),
    "ledger.create_fund": labelled(
        "fund", Way("/ledger/funds", code="zz", name=TYPO), "/ledger/funds", "/ledger/funds/{id}"
    ),
    "ledger.create_promise": labelled(
        "promise",
        Way("/ledger/promises", what=TYPO, document="A", parts=SOON),
        "/ledger/promises",
        "/ledger/promises/{id}",
        label="what",
        day={"promised_on": LATER},
    ),
    "ledger.create_entry": Thing(
        "entry",
        Way(
            "/ledger/entries/new",
            "/ledger/entries",
            text=TYPO,
            document="A",
            lines__0__account="6200",
            lines__0__debit="5",
            lines__1__account="1000",
            lines__1__credit="5",
        ),
        "/ledger/entries/{id}",
        Way("/bank/entries/{id}/correct", "/ledger/entries/{id}/reverse", reason=WHY),
    ),
    "ledger.create_cost": Thing(
        "entry",
        Way("/ledger/costs/new", "/ledger/costs", supplier=TYPO, amount="5", account="6200", paid="unpaid"),
        "/ledger/entries/{id}",
        Way("/bank/entries/{id}/correct", "/ledger/entries/{id}/reverse", reason=WHY),
    ),
    "banking.new_account": labelled(
        "bank_account", Way("/bank/accounts/new", name=TYPO, number="12345"), "/bank/", "/bank/accounts/{id}"
    ),
    "dues.new_payment": Thing(
        "payment",
        Way("/dues/payments/new", member="M11", amount="5", received_on=TODAY),
        "/members/11",
        Way("/bank/entries/{entry}/correct", "/dues/entries/{entry}/correct", press="reverse"),
    ),
    "dues.withheld": Thing(
        "account_movement",
        Way("/dues/statements/11/withheld", amount="5", reason=TYPO),
        "/dues/statements/11",
        Way("/dues/movements/{id}/reverse", reason=WHY),
    ),
    "dues.propose_relief": Thing(
        "relief",
        Way("/dues/reliefs", member="M04", percent="5", valid_from=SOON, valid_to=LATER, reason=TYPO),
        "/dues/reliefs",
        Way("/dues/reliefs/{id}/refuse"),
    ),
    "dues.reduce": Thing(
        "relief",
        Way("/dues/statements/11/reduce", cause="write_off", amount="5", reason=TYPO),
        "/dues/reliefs",
        Way("/dues/reliefs/{id}/refuse"),
    ),
    "dues.new_draft": Thing(
        "tariff_draft",
        Way("/dues/tariffs/drafts/new"),
        "/dues/tariffs/drafts/{id}",
        Way("/dues/tariffs/drafts/{id}/edit"),
    ),
    "dunning.hold": Thing(
        "dunning_hold",
        Way("/reminders/members/11", "/reminders/members/11/hold", until_on=SOON, reason=TYPO),
        "/reminders/members/11",
        Way("/reminders/holds/{id}/lift"),
    ),
    "direct_debits.new_mandate": Thing(
        "mandate",
        Way("/dues/mandates/new", member="M04", iban="DE89370400440532013000", holder=TYPO, signed_on=PAST),
        "/dues/mandates",
        Way("/dues/mandates/{id}/end", reason=WHY),
    ),
    "direct_debits.new_batch": Thing(
        "debit_batch", Way("/dues/debits/new"), "/dues/debits/{id}", Way("/dues/debits/{id}/withdraw")
    ),
    "dues.refund": Thing(
        "account_movement",
        Way("/dues/statements/4/refund", reason=TYPO),
        "/dues/statements/4",
        Way("/bank/entries/{entry}/correct", "/dues/entries/{entry}/correct", press="reverse"),
        first=Way("/dues/payments/new", member="M04", amount="7", received_on=TODAY),
    ),
    "budgets.new_payer": labelled(
        "department", Way("/budgets/2027/payers/new", name=TYPO), "/budgets/2027/limits", "/settings/departments/{id}"
    ),
    "budgets.add_limit": Thing(
        "budget_limit",
        Way("/budgets/2027/limits", share="90", document=TYPO, new_cost="Quays"),
        "/budgets/2027/limits",
        Way("/budgets/limits/{id}/remove"),
    ),
    "budgets.place_order": Thing(
        "budget_order",
        Way("/budgets/lines/2027-L1", "/budgets/lines/2027-L1/orders", what=TYPO, supplier="A", amount="5"),
        "/budgets/lines/2027-L1",
        Way("/budgets/orders/{id}/end"),
    ),
    "budgets.save_draft": draft(Way("/budgets/2028/draft", press="propose")),
    "votes.new": with_page(
        "vote", Way("/votes/new", profile="admission", title=TYPO, text="It opens."), "/votes/{id}", label="title"
    ),
    "votes.propose_tariff": draft(Way("/dues/tariffs/drafts/1", "/votes/tariffs/1")),
    "elections.new": with_page(
        "vote",
        Way(
            "/votes/options/new",
            asked="proposals",
            profile="election",
            method="plurality",
            title=TYPO,
            text="One opens.",
            options__0__label="Left",
            options__1__label="Right",
        ),
        "/votes/{id}",
        label="title",
        edit="/options",
    ),
    "bylaws.new": draft(Way("/votes/rules/new", name=TYPO, adoption="motion", source="Statutes")),
    "paper_votes.new": Thing(
        "paper_vote",
        Way(
            "/votes/on-paper/new",
            body="1",
            decided_on=PAST,
            matter="none",
            title=TYPO,
            text="It opens.",
            document="A",
            competition="y",
        ),
        "/votes/on-paper/{id}",
        Way("/votes/on-paper/{id}/refuse"),
    ),
    "overview.new_act": Thing(
        "register_act",
        Way("/decisions/2026-006/acts/new", kind="stayed", effective_on=TODAY, reason=TYPO),
        "/decisions/2026-006",
        Way("/register-acts/{id}/end", reason=WHY),
    ),
    "meetings.new": with_page(
        "meeting",
        MEETING,
        "/meetings/{id}",
        label="title",
        day={"day": LATER},
    ),
    "meetings.new_attendee": Thing(
        "attendance",
        Way("/meetings/5/attendance/people", name=TYPO),
        "/meetings/attendance/{id}",
        Way("/meetings/attendance/{id}/remove"),
        Way("/meetings/attendance/{id}/name", name=RIGHT),
    ),
    "meetings.proposals": Thing(
        "item_proposal",
        Way("/meetings/proposals", title=TYPO, purpose="Agree."),
        "/meetings/proposals",
        Way("/meetings/proposals/{id}/turn-down", reason=WHY),
    ),
    "meetings.record_held": Thing(
        "meeting",
        Way(
            "/meetings/record",
            title=TYPO,
            day=PAST,
            starts="10:00",
            ends="11:00",
            place="Hall",
            people="Ana Reis",
            text="It opened.",
        ),
        "/meetings/{id}",
        Way("/meetings/{id}/delete"),
    ),
    "meetings.new_item": Thing(
        "agenda_item",
        Way("/meetings/{meeting}/items/new", title=TYPO, kind="discussion", purpose="Agree."),
        "/meetings/{meeting}",
        Way("/meetings/items/{id}/remove"),
        Way("/meetings/items/{id}/edit", title=RIGHT),
        first=MEETING,
    ),
    "tasks.new": task(Way("/tasks/new", title=TYPO, owner="4", due_on=SOON)),
    "tasks.new_goal": task(Way("/tasks/goals/new", title=TYPO, measure="How many", owner="4", judge="5", due_on=SOON)),
    "standards.new": Thing(
        "standard",
        Way("/standards/new", title=TYPO, code="QUAY", text="Q-01 MUST It opens."),
        "/standards/QUAY",
        Way("/standards/QUAY/edit", "/standards/QUAY/delete"),
        Way("/standards/QUAY/edit", title=RIGHT),
    ),
    "standards.draft": Thing(
        "standard_edition",
        Way("/standards/AFTERCARE", "/standards/AFTERCARE/drafts"),
        "/standards/editions/{id}",
        Way("/standards/editions/{id}/delete"),
        date=Way("/standards/editions/{id}", from_on=LATER),
    ),
    "standards.new_law": labelled(
        "instrument",
        Way("/standards/laws/new", code="X1", title=TYPO),
        "/standards/laws",
        "/standards/laws/{id}",
        label="title",
    ),
}
"""By the endpoint that creates it. The test enters each, and takes every way."""

OFFERED = {
    "attachments.add": ("/papers/on/agenda_item-{item}", "/papers/{paper}/edit"),
    "banking.upload": ("/bank/imports/1", "/bank/imports/1/undo"),
    "banking.book_form banking.book_certain": (
        "/bank/lines/2",
        "/bank/lines/2/correct",
    ),
    "bodies.renew elections.seats moving_in.board": ("/people/50", "/people/terms/109/dates"),
    "circulars.new": ("/messages/{circular}", "/messages/new?corrects={circular}"),
    "cluster.import_holidays": ("/settings/holidays", "/settings/holidays/1/remove"),
    "cluster.stage": ("/settings/stage", "/settings/stage"),
    "conduct.new conduct.by_letter": ("/cases/2", "/cases/2?do=write"),
    "budgets.send": ("/budgets/departments/1", "/budgets/departments/1/next"),
    "dunning.send": ("/reminders/notices/4", "/reminders/members/11"),
    "meetings.add_to_minutes": ("/meetings/1/minutes", "/meetings/1/addenda"),
    "standards.record_adoption": (
        "/votes/on-paper/{paper_vote}",
        "/votes/on-paper/{paper_vote}/refuse",
    ),
    "discussion.new_amendment": (
        "/votes/{discussed_vote}/amendments/{amendment}",
        "/votes/{discussed_vote}/amendments/{amendment}/withdraw",
    ),
    "discussion.new_comment": ("/votes/{discussed_vote}/discussion", "/votes/{discussed_vote}/comments/{comment}/edit"),
    "dues.bill": (
        "/dues/invoices/19",
        "/dues/invoices/19/correct",
    ),
    "dues.new_draft_text": ("/dues/tariffs/drafts/1", "/dues/tariffs/drafts/1/edit"),
    "dues.plan": ("/dues/invoices/19", "/dues/invoices/19/plan"),
    "dues.figures dues.record_figures dues.draft_figures": ("/dues/units", "/dues/figures"),
    "members.new_units": ("/dues/units", "/dues/figures"),
    "ledger.close": ("/ledger/closings", "/ledger/closings/1/reopen"),
    "meetings.assign_task": ("/meetings/3/minutes/edit", "/tasks/{agreed_task}/edit?minutes=1"),
    "meetings.new_decided meetings.new_elected": ("/meetings/3/minutes/edit", "/meetings/decided/{decided}/edit"),
    "meetings.new_election": ("/votes/{prepared_contest}", "/votes/{prepared_contest}/options"),
    "meetings.call": ("/meetings/4", "/meetings/4/title", "/meetings/4/edit", "/meetings/4/cancel"),
    "votes.declare": ("/decisions/2026-001", "/decisions/2026-001/title", "/decisions/2026-001/acts/new"),
    "votes.open_now meetings.ballot": (
        "/votes/{running_vote}",
        "/votes/{running_vote}/title",
        "/votes/{running_vote}/extension",
        "/votes/{running_vote}/withdraw",
    ),
    "members.assign_class": ("/members/4", "/members/4/class"),
    "moving_in.minutes": ("/meetings/old-minutes", "/meetings/old-minutes/{old_minutes}"),
    "moving_in.table": (
        "/move-in/imports/{waiting_table}",
        "/move-in/imports/{waiting_table}/cancel",
    ),
    "patients.new_round": ("/patients/2025", "/patients/2025/edit", "/patients/2025/withdrawal"),
    "patients.add_note": ("/patients/", "/patients/2024/note"),
    "proxies.new meetings.proxies": ("/votes/proxies", "/votes/proxies/{proxy}/revoke"),
    "standards.change_law": ("/standards/laws", "/tasks/", "/standards/laws/change"),
    "standards.write": ("/standards/editions/{draft}", "/standards/editions/{draft}/kind"),
    "tasks.comment": ("/tasks/5", "/tasks/5/comments"),
}
"""What takes a file or a story to create: the page that shows one, and the ways on that it must offer.

The tests of each area take these ways. The names in braces are objects of the access table.
"""
