"""Making a complaint: anybody without an account, or a member or the secretariat in its own name."""

import hmac
from datetime import timedelta

from flask import redirect, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.conduct import actions
from govern.conduct.actions import Complaint, Hand
from govern.conduct.forms import ComplaintForm, PublicComplaintForm, offer
from govern.conduct.models import Case
from govern.conduct.queries import get_by_laws, may_open
from govern.conduct.routes import bp
from govern.conduct.routes.steps import members_today
from govern.conduct.rules import Side, Source, may_complain
from govern.config import secret
from govern.database import start_writing
from govern.extensions import csrf
from govern.people.accounts.actions.login import count_attempt
from govern.people.accounts.routes.login import remote_network
from govern.people.accounts.rules import Limit
from govern.services.jobs.rules import submission_key
from govern.web.access import actor, allow, public
from govern.web.forms import attempt, flash_message
from govern.web.pages import page
from govern.web.transaction import reads_first

_HOUR, _DAY = timedelta(hours=1), timedelta(days=1)
COMPLAINTS_AN_HOUR, COMPLAINTS_A_DAY = Limit("complaint-hour", 20, _HOUR), Limit("complaint-day", 40, _DAY)
ALL_COMPLAINTS = Limit("complaint-all", 400, _DAY)
STEPS_BY_NETWORK, STEPS_BY_LINK = Limit("case-network", 120, _HOUR), Limit("case-link", 30, _HOUR)


def _network() -> str:
    """One of 4,096 groups of addresses: enough to stop a machine, too few to tell who complained."""
    return hmac.new(secret().encode(), remote_network().encode(), "sha256").hexdigest()[:3]


def count_complaint() -> None:
    """What one network is refused does not use up everybody's."""
    count_attempt((COMPLAINTS_AN_HOUR, _network()), (COMPLAINTS_A_DAY, _network()))
    count_attempt((ALL_COMPLAINTS, ""))


def count_step(token: str) -> None:
    count_attempt((STEPS_BY_NETWORK, _network()))
    count_attempt((STEPS_BY_LINK, token))


@bp.route("/complain", methods=["GET", "POST"])
@csrf.exempt  # type: ignore[untyped-decorator]  # it acts for nobody, and no cookie is needed
@public("Anybody may complain about a member, with or without a name")
@reads_first
def complain() -> Response:
    """Whoever is signed in stays unknown here too."""
    if request.method == "POST":
        count_complaint()
    form = _offered(PublicComplaintForm(meta={"csrf": False}))
    if form.validate_on_submit() and (case := attempt(form, lambda: _receive(form))):
        return redirect(url_for("conduct.follow", token=case.token), code=303)
    return page("conduct/complain.html", form=form, laws=get_by_laws())


def _receive(form: ComplaintForm) -> Case:
    return actions.complain(Hand(Side.COMPLAINANT), _complaint(form), Source.PERSON)


def _offered(form: ComplaintForm) -> ComplaintForm:
    offer(form.member_id, {"": _("Choose the organisation.")} | members_today())
    if not form.is_submitted():
        form.member_id.data = request.args.get("member", "")
    return form


def _complaint(form: ComplaintForm) -> Complaint:
    """Read the files; only then the write lock is taken."""
    said = form.values()
    start_writing()
    once = said.pop("once") or ""
    sent = submission_key(once, "complaint", 0, {name: str(value) for name, value in said.items() if name != "files"})
    return Complaint(**said | {"member_id": int(said["member_id"])}, locale=str(get_locale()), sent=sent)


@bp.route("/cases/new", methods=["GET", "POST"])
@allow(may_complain)
@reads_first
def new() -> Response:
    form = _offered(ComplaintForm())
    if form.validate_on_submit() and (case := attempt(form, lambda: _file(_complaint(form)))):
        flash_message(_("The complaint has the number %(number)s.", number=case.number))
        reads = may_open(actor(), case)
        return redirect(url_for("conduct.show", case_id=case.id) if reads else url_for("conduct.index"), code=303)
    return page("conduct/new.html", form=form, manages=actor().is_staff)


def _file(complaint: Complaint) -> Case:
    me = actor()
    if me.member_id is None:
        return actions.complain(Hand(Side.OFFICE, me.user_id, me.name), complaint, Source.OFFICE)
    if me.member_id == complaint.member_id:
        return actions.complain(Hand(Side.MEMBER, me.user_id, me.name), complaint, Source.SELF)
    return actions.complain(Hand(Side.COMPLAINANT, me.user_id, me.name), complaint, Source.MEMBER, me.member_id)
