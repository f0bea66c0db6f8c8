"""A liaison names a deputy; it answers only after the secretariat has confirmed it and it has accepted."""

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.people.accounts.actions.ending import dismiss
from govern.people.accounts.models import Appointment
from govern.reviews.queries.liaisons import list_liaisons
from tests.support.mailbox import Mailbox
from tests.support.pages import leads_to, refusal, text_in, to_do, wrong_fields
from tests.support.reviews import DAY_0, _world, on_day, review

pytestmark = pytest.mark.ci

PAGE, ADDRESS = "/reviews/deputies", "marc@tourism.example.org"
FORM = {"name": "Marc Olin", "email": ADDRESS, "document": "Order 12/2026", "valid_from": DAY_0.isoformat()}


@pytest.fixture
def world(lite_app):
    with on_day(0):
        found = _world()
        yield found | {name: lite_app.test_client().as_user(found[name]) for name in ("helena", "tomas", "petra")}


def name_deputy(world, **given):
    """The key of the appointment."""
    assert world["helena"].post(PAGE, data=FORM | given).status_code == 303
    return db.session.scalar(select(Appointment.id).order_by(Appointment.id.desc()))


def answering(world):
    return [each.user.name for each in list_liaisons(review(world, "tourism", "L2")) if not each.invitation]


@pytest.mark.slow
@pytest.mark.reads_back("mail:liaison-named", "mail:liaison-confirmed")
def test_a_deputy_is_confirmed_accepts_answers_and_stays_when_the_liaison_leaves(lite_app, world):
    mailbox = Mailbox()
    assert wrong_fields(world["helena"].post(PAGE, data=FORM | {"document": ""})) == ["document"]
    backwards = {"valid_from": "2026-11-02", "valid_to": "2026-11-01"}
    assert "before the start date" in refusal(world["helena"].post(PAGE, data=FORM | backwards))
    key = name_deputy(world, valid_to="2027-06-30")
    assert "already been appointed to act" in refusal(world["helena"].post(PAGE, data=FORM))
    asked = mailbox.one("liaison-named")
    asked.says("Helena Voss", "Marc Olin", "Department of Tourism")
    facts = {"Start date": "Fri 23 Oct 2026", "Last day": "Wed 30 Jun 2027", "Document": "Order 12/2026"}
    assert asked.facts == {"Email address": ADDRESS} | facts
    assert mailbox.take(to=ADDRESS) == []
    question = f"/appointments/{key}"
    assert question in to_do(world["petra"].get("/"))
    assert world["helena"].post(question, data={"answer": "yes"}).status_code == 403
    assert "as a deputy" in text_in(world["petra"].get(question), "main")
    world["petra"].post(question, data={"answer": "yes"})
    confirmed = mailbox.one("liaison-confirmed")
    confirmed.says("Marc Olin")
    assert confirmed.facts == asked.facts
    assert answering(world) == ["Helena Voss"]
    marc = lite_app.test_client()
    invitation = mailbox.one("invitation", to=ADDRESS).button
    marc.post(invitation[invitation.index("/invitations/") :], data={"name": "Marc Olin"})
    assert answering(world) == ["Helena Voss", "Marc Olin"]
    own = db.session.scalar(select(Appointment.id).filter_by(user_id=world["tourism"].user_id))
    assert marc.post(f"{PAGE}/{own}/end").status_code == world["tomas"].post(f"{PAGE}/{key}/end").status_code == 403
    mailbox.take()
    dismiss(SYSTEM, db.session.get(Appointment, own))
    line = review(world, "tourism", "L2").id
    assert marc.post(f"/reviews/{line}/letters/new", data={"kind": "agrees", "letters_seen": 0}).status_code == 303
    assert review(world, "tourism", "L2").answered_by.startswith("Marc Olin")


@pytest.mark.slow
@pytest.mark.reads_back("mail:liaison-refused")
def test_a_naming_is_refused_withdrawn_or_declined_and_only_those_who_knew_are_told(lite_app, world):
    mailbox, helena, petra = Mailbox(), world["helena"], world["petra"]
    petra.post(f"/appointments/{name_deputy(world)}", data={"answer": "no", "reason": "The order is not signed"})
    mailbox.one("liaison-refused").says("Marc Olin", "The order is not signed")
    key = name_deputy(world)
    assert leads_to(helena.get(PAGE), f"{PAGE}/{key}/end")
    helena.post(f"{PAGE}/{key}/end")
    petra.post(f"/appointments/{key}", data={"answer": "yes"})
    assert mailbox.take(to=ADDRESS) == []
    assert "Marc Olin" not in text_in(helena.get(PAGE), "deputies")
    key = name_deputy(world)
    petra.post(f"/appointments/{key}", data={"answer": "yes"})
    marc = lite_app.test_client().as_user(db.session.get(Appointment, key).user_id)
    marc.post(f"/appointments/{key}", data={"answer": "no"})
    mailbox.one("liaison-refused").says("Marc Olin has declined.")
    key = name_deputy(world)
    petra.post(f"/appointments/{key}", data={"answer": "yes"})
    marc.post(f"/appointments/{key}", data={"answer": "yes"})
    assert answering(world) == ["Helena Voss", "Marc Olin"]
    helena.post(f"{PAGE}/{key}/end")
    mailbox.one("ended", to=ADDRESS).says("Helena Voss")
    assert answering(world) == ["Helena Voss"]
