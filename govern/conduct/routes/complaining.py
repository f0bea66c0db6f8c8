"""Making a complaint: anybody without an account, or a member or the secretariat in its own name."""

import hmac
from dataclasses import replace
from datetime import timedelta

from flask import redirect, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.conduct.actions import complaints
from govern.conduct.actions.changes import Author
from govern.conduct.actions.complaints import Complaint
from govern.conduct.forms import ComplaintByLetterForm, ComplaintForm, PublicComplaintForm, offer
from govern.conduct.models import Case
from govern.conduct.queries.cases import may_read_case, takes_public_complaints
from govern.conduct.queries.days import get_by_laws
from govern.conduct.queries.parties import list_lately_absorbed
from govern.conduct.routes.blueprint import bp
from govern.conduct.routes.steps import members_today
from govern.conduct.rules.access import may_complain, may_manage_cases
from govern.conduct.rules.terms import Side, Source
from govern.config import secret
from govern.database import start_writing
from govern.database.alphabet import sort_key
from govern.extensions import csrf
from govern.kernel.catalogues import languages
from govern.kernel.errors import TooManyError
from govern.people.accounts.actions.attempts import count_attempt
from govern.people.accounts.routes.devices import remote_network
from govern.people.accounts.rules.limits import Limit
from govern.services.jobs.rules import submission_key
from govern.web.access import actor, allow, public
from govern.web.forms import attempt, flash_message
from govern.web.pages import page
from govern.web.transaction import reads_first

_HOUR = timedelta(hours=1)
_DAY = timedelta(days=1)
COMPLAINTS_AN_HOUR = Limit("complaint-hour", 20, _HOUR)
COMPLAINTS_A_DAY = Limit("complaint-day", 40, _DAY)
ALL_COMPLAINTS = Limit("complaint-all", 400, _DAY)
STEPS_BY_NETWORK = Limit("case-network", 120, _HOUR)
STEPS_BY_LINK = Limit("case-link", 30, _HOUR)


def _network() -> str:
    """One of 4,096 groups of addresses: enough to stop a machine, too few to tell who complained."""
    return hmac.new(secret().encode(), remote_network().encode(), "sha256").hexdigest()[:3]


def count_complaint() -> None:
    """Count a complaint against the limits. The network's come first, so that its flood does not use up everybody's."""
    count_attempt((COMPLAINTS_AN_HOUR, _network()), (COMPLAINTS_A_DAY, _network()))
    count_attempt((ALL_COMPLAINTS, ""))


def count_step(token: str) -> None:
    count_attempt((STEPS_BY_NETWORK, _network()))
    count_attempt((STEPS_BY_LINK, token))


@bp.route("/complain", methods=["GET", "POST"])
@csrf.exempt  # type: ignore[untyped-decorator]  # it acts for nobody, and no cookie is needed
@public("Anybody may complain about a member, even without a name, once there is a standard or a complaint")
@reads_first
def complain() -> Response:
    """Take a complaint from anybody. It is not linked to an account, even if somebody is signed in."""
    if not takes_public_complaints():
        return page("conduct/not_open.html")
    if request.method == "POST":
        # Nobody is signed in, so the number of complaints is limited by network and in all.
        try:
            count_complaint()
        except TooManyError as refused:
            return _ask_to_wait(refused)
    form = _offered(PublicComplaintForm(meta={"csrf": False}))
    if form.validate_on_submit() and (case := attempt(form, lambda: _receive(form))):
        return redirect(url_for("conduct.follow", token=case.token), code=303)
    return _public_form(form)


def _public_form(form: ComplaintForm, status: int = 200) -> Response:
    form.ask_for_files_again()
    return page("conduct/complain.html", status=status, form=form, laws=get_by_laws(), languages=languages())


def _ask_to_wait(refused: TooManyError) -> Response:
    """Give the form back with its text, to be sent later."""
    form = _offered(PublicComplaintForm(meta={"csrf": False}))
    form.form_errors = [str(refused)]
    response = _public_form(form, status=429)
    response.headers["Retry-After"] = str(refused.seconds)
    return response


def _receive(form: ComplaintForm) -> Case:
    return complaints.complain(Author(Side.COMPLAINANT), _complaint(form), Source.PERSON)


def _offered(form: ComplaintForm) -> ComplaintForm:
    """Fill the form's list of members, and preselect the one that the link to the page names."""
    names = members_today()
    if isinstance(form, PublicComplaintForm):
        # A patient knows the name that was on the door, and may not have heard of a merger.
        for member, heir_id in list_lately_absorbed():
            if heir_id in names:
                names[member.id] = _("%(name)s (now part of %(successor)s)", name=member.name, successor=names[heir_id])
    by_name = dict(sorted(names.items(), key=lambda choice: sort_key(choice[1])))
    offer(form.member_id, {"": _("Choose the organisation.")} | by_name)
    if not form.is_submitted():
        form.member_id.data = request.args.get("member", "")
    return form


def _complaint(form: ComplaintForm) -> Complaint:
    """Turn the validated form into a complaint, and begin the writing transaction."""
    values = form.values()
    del values["checked"]
    # The write lock is taken only now, so that nobody waits while the files are read.
    start_writing()
    # The hidden random field and the content make a key, by which a form sent twice makes one case. 0 stands for no
    # account, because a complaint is not linked to one.
    once = values.pop("once") or ""
    sent = submission_key(once, "complaint", 0, {name: str(value) for name, value in values.items() if name != "files"})
    values["member_id"] = int(values["member_id"])
    return Complaint(**values, locale=str(get_locale()), sent=sent)


@bp.route("/cases/new", methods=["GET", "POST"])
@allow(may_complain)
@reads_first
def new() -> Response:
    """Let a member or the secretariat complain in its own name."""
    form = _offered(ComplaintForm())
    if form.validate_on_submit() and (case := attempt(form, lambda: _file(_complaint(form)))):
        return _lead_to(case)
    form.ask_for_files_again()
    return page("conduct/new.html", form=form, manages=actor().is_staff)


@bp.route("/cases/by-letter", methods=["GET", "POST"])
@allow(may_manage_cases)
@reads_first
def by_letter() -> Response:
    """Let the secretariat enter the complaint of a person who wrote a letter. It never sees their private link."""
    form = _offered(ComplaintByLetterForm())
    if form.validate_on_submit() and (case := attempt(form, lambda: _enter(_complaint(form)))):
        return _lead_to(case)
    form.ask_for_files_again()
    return page("conduct/by_letter.html", form=form)


def _enter(complaint: Complaint) -> Case:
    me = actor()
    entered = replace(complaint, entered_by=me.name)
    return complaints.complain(Author(Side.COMPLAINANT, me.user_id), entered, Source.PERSON)


def _lead_to(case: Case) -> Response:
    flash_message(_("The complaint number is %(number)s.", number=case.number))
    # Somebody of the secretariat with a conflict of interest may not read even the case that they entered.
    reads = may_read_case(actor(), case)
    return redirect(url_for("conduct.show", case_id=case.id) if reads else url_for("conduct.index"), code=303)


def _file(complaint: Complaint) -> Case:
    """Open the case for a complaint by whoever is signed in.

    It is the secretariat's own, a member's report about itself, or one member's complaint about another.
    """
    me = actor()
    if me.member_id is None:
        return complaints.complain(Author(Side.OFFICE, me.user_id, me.name), complaint, Source.OFFICE)
    if me.member_id == complaint.member_id:
        return complaints.complain(Author(Side.MEMBER, me.user_id, me.name), complaint, Source.SELF)
    return complaints.complain(Author(Side.COMPLAINANT, me.user_id, me.name), complaint, Source.MEMBER, me.member_id)
