"""What a request leaves behind when its commit fails."""

from flask import has_request_context
from sqlalchemy import event

from govern.circulars.models import Circular
from govern.extensions import db
from tests.support import votes


def test_a_failed_save_is_not_announced_and_an_earlier_one_still_is(lite_app):
    house = votes.found(members=["M01"], weights=False)
    message = {"body": house.assembly.id, "subject": "Fair", "text": "Come along."}
    client = lite_app.test_client().as_user(house.staff_user, "staff")
    assert client.post("/messages/new", data=message).status_code == 303

    def fail(_session):
        if has_request_context():
            raise TimeoutError

    event.listen(db.session, "before_commit", fail)
    try:
        assert client.post("/messages/new", data=message | {"subject": "Lost"}).status_code == 503
    finally:
        event.remove(db.session, "before_commit", fail)
    assert client.get("/messages/").text.count("The message is being sent") == 1
    assert db.session.scalars(db.select(Circular.subject)).all() == ["Fair"]
