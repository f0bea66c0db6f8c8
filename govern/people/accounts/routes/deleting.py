"""The page that deletes a person."""

from flask import url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.actions.deleting import delete_person, deletion_of_person
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.routes.blueprint import people_bp
from govern.people.accounts.rules.access import may_manage_personal_data
from govern.services.deletions.routes import deletion_page
from govern.web.access import actor, allow


@people_bp.route("/people/<int:user_id>/delete", methods=["GET", "POST"])
@allow(may_manage_personal_data, user=get_user)
def delete(user: User) -> Response:
    return deletion_page(
        deletion_of_person(user),
        lambda: delete_person(actor(), user),
        back=url_for(".show", user_id=user.id),
        after=url_for(".index"),
        note=_(
            "This person's appointments will also be deleted, and any links sent to them will stop working. "
            "They will not be notified."
        ),
        ways_on=[
            (_("End appointments"), url_for(".leaving", user_id=user.id)),
            (_("Personal data"), url_for(".privacy", user_id=user.id)),
        ],
    )
