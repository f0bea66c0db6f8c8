"""Import tables through the pages of moving in."""

import io

from flask import current_app
from sqlalchemy import select

from govern import database
from govern.cli.checking import run_checks
from govern.cli.work import run_round
from govern.extensions import db
from govern.people.bodies.rules import BodyKind
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.edits import seen


def found_cluster(app):
    """Three members with a delegate each, and a board of two seats for 36 months. Returns the secretary's browser."""
    factories.cluster()
    category = factories.category()
    for code, name in (("V01", "Varda Hospital"), ("V02", "Birchwater Clinic"), ("V03", "Hotel Seerose")):
        factories.delegate(factories.member(category, code, name), f"Delegate {code}")
    factories.body()
    board = factories.body("BD", "Board", BodyKind.BOARD)
    board.term_months = 36
    factories.seat(board, 1, "President", is_chair=True)
    factories.seat(board, 2, "Vice-president")
    return app.test_client().as_user(factories.staff(), "staff")


def give_last_number(client, number=0):
    mark = seen(client, "/settings/numbering")
    answer = client.post("/settings/numbering", data={"invoice": number, "decision": 0} | mark)
    assert answer.status_code == 303, answer.text.partition("<main")[2]


def upload(client, kind, content, name="table.csv"):
    """Returns the address of the preview."""
    content = content.encode() if isinstance(content, str) else content
    answer = client.post(f"/move-in/tables/{kind}", data={"file": (io.BytesIO(content), name)})
    assert answer.status_code == 303, answer.text
    return answer.location


def bring_in(client, kind, content, **fields):
    """Upload, look at the preview, and import. Returns the address of the import."""
    address = upload(client, kind, content)
    assert client.get(address).status_code == 200
    answer = client.post(address, data=fields)
    assert answer.status_code == 303, answer.text.partition("<main")[2]
    assert client.get(answer.location).status_code == 200
    return address


def stored(model):
    return db.session.scalars(select(model).order_by(model.id)).all()


def mails_after_work():
    """The keys of all mails but those between the two people who record, once the worker has done what is due."""
    db.session.commit()
    for _round in range(2):
        assert run_round(current_app._get_current_object()) == []
    return [mail.key for mail in stored(Mail) if not mail.key.startswith("second-person-")]


def faults_of_check():
    db.session.commit()
    faults = [fault for finding in run_checks() for fault in finding.faults]
    db.session.rollback()
    database.set_mode(database.WRITE)
    return faults
