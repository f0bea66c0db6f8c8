"""The language in which an invited person goes on after following their first link."""

from urllib.parse import urlsplit

import pytest

from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.people.accounts.actions.inviting import send_invitation
from govern.people.accounts.queries.people import get_appointment, get_user
from govern.people.accounts.rules.appointments import Awaits
from govern.services.cluster.queries import today_here
from govern.tasks.actions.tasks import assign_task
from tests.support.mailbox import Mailbox
from tests.support.moving_in import mails_after_work

pytestmark = pytest.mark.ci


def follow(client, person, language):
    """Use the link in the person's newest email, and return the language that they then have."""
    link = urlsplit(Mailbox().take(to=person.email)[-1].button).path
    assert client.post(link, data={"name": person.name}, headers={"Accept-Language": language}).status_code == 303
    return get_user(person.id).locale


@pytest.mark.parametrize(("asked", "kept"), [("en-US,es;q=0.5", "en"), ("es-MX", ""), ("ja", ""), ("", "")])
def test_an_invitation_keeps_a_language_that_is_not_the_clusters(app, small_cluster, asked, kept):
    person = small_cluster.unaccepted_director
    send_invitation(SYSTEM, get_user(person.id), get_appointment(person.appointment_id))
    client = app.test_client()
    assert follow(client, person, asked) == kept
    assert f'<html lang="{kept or "es"}"' in client.get("/").text


def test_so_does_the_link_to_a_task(app, small_cluster):
    person = small_cluster.delegates[1]
    get_appointment(person.appointment_id).awaits = Awaits.PERSON
    assign_task(SYSTEM, title="Contar camas", due_on=today_here(), member_id=person.member_id)
    assert follow(app.test_client(), person, "tr") == "tr"


@pytest.mark.parametrize(("first", "kept"), [("es", ""), ("tr", "tr")])
def test_only_the_first_link_to_sign_in_counts(app, small_cluster, first, kept):
    person = small_cluster.chair
    db.session.commit()
    for language in (first, "en"):
        client = app.test_client()
        client.post("/sign-in/link", data={"email": person.email})
        mails_after_work()
        assert follow(client, person, language) == kept
