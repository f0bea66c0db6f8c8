"""Each kind of note on each kind of task is read by those whom its field names, on the page and in emails."""

from datetime import timedelta

import pytest
from lxml import html

from govern.kernel.actor import Capacity, Role
from govern.services.cluster.queries import today_here
from tests.support import factories as make
from tests.support.edits import post_seen
from tests.support.mailbox import Mailbox
from tests.support.small_cluster import Person

pytestmark = pytest.mark.slow
NAMED_IN_HINT = {"responsable": "owners", "presidencia": "chair", "secretaría": "secretary", "auditor": "auditor"}
NOTES = (
    ("owner", "comments", "comment", {}),
    ("owner", "longer", "longer", {"longer-until": "2027-06-01"}),
    ("giver", "longer/answer", "answer", {}),
    ("owner", "decline", "decline", {}),
    ("giver", "cancel", "cancel", {}),
    ("giver", "reopen", "reopen", {}),
)
"""Who writes it, where it is sent, its field, and what else the form needs."""


@pytest.fixture
def people(small_cluster):
    delegate = small_cluster.delegates[1]
    deputy = make.user("Dora Vale")
    post = make.appointment(deputy, Capacity.MEMBER, Role.ALTERNATE, member_id=delegate.member_id)
    names = ("secretary", "auditor", "chair", "vice_chair", "treasurer")
    others = {"delegate": delegate, "deputy": Person(deputy.id, deputy.name, deputy.email, post.id, None, None)}
    return {name: getattr(small_cluster, name) for name in names} | others


def give(client, owner):
    due_on = today_here() + timedelta(days=20)
    return client.post("/tasks/new", data={"title": "Llamar al banco", "owner": owner, "due_on": due_on}).location


def list_readers(people, address, words):
    """Return, for each word, who finds it on the task's page or in an email."""
    mails = Mailbox().take()
    texts = {}
    for name, person in people.items():
        texts[name] = person.client().get(address).text + "".join(
            mail.text for mail in mails if mail.to == person.email
        )
    return {word: {name for name, text in texts.items() if word in text} for word in words}


@pytest.mark.parametrize(
    ("giver", "owner", "owners"),
    [
        ("secretary", "body:{board}/{treasurer}", {"treasurer"}),
        ("chair", "body:{board}/{treasurer}", {"treasurer"}),
        ("secretary", "body:{board}", {"chair", "vice_chair", "treasurer"}),
        ("secretary", "{member}/{delegate}", {"delegate", "deputy"}),
    ],
)
def test_a_note_is_read_by_its_writer_and_those_whom_its_field_names(small_cluster, people, giver, owner, owners):
    writer = "delegate" if "delegate" in owners else "treasurer"
    keys = {name: person.id for name, person in people.items()}
    owner = owner.format(board=small_cluster.board_id, member=people["delegate"].member_id, **keys)
    address = give(people[giver].client(), owner)
    promised = {}
    for side, path, field, more in NOTES:
        name = giver if side == "giver" else writer
        client = people[name].client()
        hint = html.fromstring(client.get(address).text).get_element_by_id(f"{field}-note-hint").text_content()
        named = {role for word, role in NAMED_IN_HINT.items() if word in hint}
        promised[f"Zarza{field}"] = {name} | (named - {"owners"}) | (owners if "owners" in named else set())
        assert client.post(f"{address}/{path}", data={f"{field}-note": f"Zarza{field}"} | more).status_code == 303
    assert list_readers(people, address, promised) == promised


def test_another_person_reads_nothing_that_was_written_before(small_cluster, people):
    secretary = people["secretary"].client()
    board = f"body:{small_cluster.board_id}"
    address = give(secretary, f"{board}/{people['treasurer'].id}")
    people["treasurer"].client().post(f"{address}/comments", data={"comment-note": "Zarzacomment"})
    people["treasurer"].client().post(f"{address}/decline", data={"decline-note": "Zarzareason"})
    for owner in (f"{board}/{people['vice_chair'].id}", board):
        typed = {"title": "Llamar al banco", "owner": owner, "due_on": "2027-06-01", "months": 0}
        assert post_seen(people["chair"].client(), f"{address}/edit", typed).status_code == 303
        for readers in list_readers(people, address, ["Zarzacomment", "Zarzareason"]).values():
            assert readers == {"secretary", "auditor"} | ({"treasurer"} if owner == board else set())


def test_the_reason_of_a_chair_who_declines_for_her_board_is_not_sent_to_it(small_cluster, people):
    address = give(people["secretary"].client(), f"body:{small_cluster.board_id}")
    people["chair"].client().post(f"{address}/decline", data={"decline-note": "Zarzareason"})
    assert list_readers(people, address, ["Zarzareason"]) == {"Zarzareason": {"chair", "secretary", "auditor"}}


def test_the_note_with_which_more_time_is_given_reaches_the_owner(small_cluster, people):
    secretary = people["secretary"].client()
    address = give(secretary, f"body:{small_cluster.board_id}/{people['treasurer'].id}")
    people["treasurer"].client().post(f"{address}/longer", data={"longer-until": "2027-06-01", "longer-note": "Viaje"})
    secretary.post(f"{address}/longer/answer", data={"grant": "y", "answer-note": "Zarzanote"})
    assert list_readers(people, address, ["Zarzanote"]) == {"Zarzanote": {"treasurer", "secretary", "auditor"}}
