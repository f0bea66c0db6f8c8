"""Every form that edits something stored stops a second writer, and keeps both texts."""

import pytest

from tests.support.access import TABLE, arguments_of
from tests.support.edits import forms_of, guarded, mark_of, meanwhile, opened, save, texts_of

pytestmark = pytest.mark.ci

WHY_UNGUARDED = {
    "only asks a second person, and one request waits at a time": {"dues.small_amount"},
    "it adds something new; what is filled in is a proposal": {
        *(
            "banking.book_form",
            "bodies.new_seat",
            "budgets.add_limit",
            "bylaws.new",
            "bylaws.retire",
            "discussion.new_amendment",
        ),
        *("dues.plan", "dues.recovery", "dues.refund", "dues.reduce"),
        *("dues.new_draft", "dues.new_draft_text", "elections.new", "meetings.new_election", "meetings.new_item"),
        *("members.invitations", "members.new_class", "members.renew_licence"),
        "moving_in.board",
        "patients.new_round",
        "banking.split_account",
    },
    "it is one person's own": {
        *("accounts.password", "secret_ballots.open_ballots", "secret_ballots.passphrase"),
    },
    "an entry is replaced only once": {"ledger.correct", "ledger.correct_cost", "corrections.typed"},
    "it checks the booking that it showed": {"corrections.line"},
    "it writes only the cells that differ from what it showed": {"dues.figures"},
    "the earlier version stays": {"attachments.edit"},
    "its action checks the text that it was written on": {"meetings.answer_correction"},
}
"""Where forms are sent that come filled in and need no guard."""


@pytest.fixture
def staff(personas):
    return personas["secretariat"]


@pytest.mark.slow
@pytest.mark.usefixtures("printed_once")
def test_a_form_that_comes_filled_in_is_guarded(house, personas, objects):
    adapter, unguarded, stopped = house.url_map.bind("localhost"), set(), set()
    for rule in house.url_map.iter_rules():
        allowed = sorted(set(TABLE[rule.endpoint][1] or ()) & set(personas))
        if "GET" not in rule.methods or not allowed:
            continue
        client = personas["secretariat" if "secretariat" in allowed else allowed[0]]
        answer = client.get(adapter.build(rule.endpoint, arguments_of(rule.endpoint, rule, objects)), buffered=True)
        if answer.status_code != 200 or answer.mimetype != "text/html":
            continue
        for form in forms_of(answer):
            target, _arguments = adapter.match(form.action.partition("#")[0].partition("?")[0], "POST")
            texts = texts_of(form)
            if not any((each.value or "").strip() for each in texts):
                continue
            if not mark_of(form):
                unguarded.add(target)
                continue
            stale = {mark_of(form): "0"} | {each.name: "8" if each.value == "7" else "7" for each in texts}
            # Pasted cells make the form of a budget read a sheet, which saves no draft.
            stale.pop("cells", None)
            refused = save(client, form, **stale)
            (stopped if refused.status_code == 422 and meanwhile(refused) else unguarded).add(target)
    assert {"votes.edit", "members.edit", "accounts.account", "budgets.assign_cost"} <= stopped
    assert unguarded.difference(*WHY_UNGUARDED.values()) == set()


def test_a_sentence_added_to_a_vote_is_not_lost_to_a_new_title(staff, objects):
    address = f"/votes/{objects['prepared_vote']}/edit"
    first, second = opened(staff, address), opened(staff, address)
    longer = f"{first.fields['text'].strip()} The fee is EUR 900."
    assert save(staff, first, text=longer).status_code == 303
    refused = save(staff, second, title="Another title")
    assert (refused.status_code, meanwhile(refused)) == (422, [longer])
    assert guarded(refused).fields["title"] == "Another title"
    assert opened(staff, address).fields["text"].strip() == longer
    assert save(staff, guarded(refused), text=longer).status_code == 303
    stored = opened(staff, address).fields
    assert (stored["title"], stored["text"].strip()) == ("Another title", longer)


def test_a_members_website_is_replaced_only_by_saving_again(staff):
    first, second = opened(staff, "/members/1/edit"), opened(staff, "/members/1/edit")
    before = first.fields["website"]
    assert save(staff, first, website="https://new.example.org").status_code == 303
    refused = save(staff, second, name="Another name")
    assert (refused.status_code, meanwhile(refused)) == (422, ["https://new.example.org"])
    assert save(staff, guarded(refused)).status_code == 303
    stored = opened(staff, "/members/1/edit").fields
    assert (stored["name"], stored["website"]) == ("Another name", before)


def test_a_choice_is_shown_by_its_name_and_a_third_writer_is_noticed_too(staff):
    first, second = opened(staff, "/members/2/edit"), opened(staff, "/members/2/edit")
    assert save(staff, first, country="IS").status_code == 303
    refused = save(staff, second)
    assert meanwhile(refused) == ["Iceland"]
    assert save(staff, opened(staff, "/members/2/edit"), street="Main Street 1").status_code == 303
    assert meanwhile(save(staff, guarded(refused))) == ["Main Street 1"]


def test_the_same_sent_twice_goes_through_and_a_change_without_a_mark_does_not(staff):
    # The field with several lines is offered only for an address that is stored as one text.
    stored = dict(opened(staff, "/members/3/edit").form_values())
    assert staff.post("/members/3/edit", data=stored | {"address": "Typed"}).status_code == 303
    form = opened(staff, "/members/3/edit")
    assert [save(staff, form, address="One\r\nTwo").status_code for _press in range(2)] == [303, 303]
    form.inputs["seen"].drop_tree()
    assert save(staff, form, address="Three").status_code == 422


def test_an_agenda_is_replaced_by_saving_again(staff):
    new = next(form for form in forms_of(staff.get("/meetings/new")) if "agenda" in form.fields)
    planned = save(staff, new, title="Board", day="2030-01-10", starts="10:00", ends="11:00", place="Here")
    address = f"{planned.location}/edit"
    first, second = opened(staff, address), opened(staff, address)
    assert save(staff, first, agenda="1. Budget").status_code == 303
    refused = save(staff, second, agenda="1. Calendar")
    assert "Budget" in meanwhile(refused)[0]
    assert save(staff, guarded(refused)).status_code == 303
    assert "Calendar" in opened(staff, address).fields["agenda"]
