"""Sign-in and account pages."""

from flask import Blueprint

bp = Blueprint("accounts", __name__)
# The people of the cluster are a place of their own in the navigation; the own account is not part of it.
people_bp = Blueprint("people", __name__)


from govern.people.accounts.routes import account, invited, login, people  # noqa: E402 - they need bp
