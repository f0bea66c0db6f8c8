"""Making a complaint: anybody without an account, or a member or the secretariat in its own name."""

from flask import redirect, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.conduct.actions import complaints
from govern.conduct.actions.complaints import Complaint
from govern.conduct.actions.keeping import Hand
from govern.conduct.forms import ComplaintForm, PublicComplaintForm, offer
from govern.conduct.models import Case
from govern.conduct.queries.cases import get_by_laws, may_open
from govern.conduct.routes import bp
from govern.conduct.routes.limits import count_complaint
from govern.conduct.routes.steps import members_today
from govern.conduct.rules.procedure import Side, Source, may_complain
from govern.database import start_writing
from govern.extensions import csrf
from govern.services.jobs.rules import submission_key
from govern.web.access import actor, allow, public
from govern.web.forms import attempt, flash_message
from govern.web.pages import page
from govern.web.transaction import reads_first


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
    return complaints.complain(Hand(Side.COMPLAINANT), _complaint(form), Source.PERSON)


def _offered(form: ComplaintForm) -> ComplaintForm:
    offer(
        form.member_id, {"": _("Choose the organisation."), **{str(key): name for key, name in members_today().items()}}
    )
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
    return page("conduct/new.html", form=form, keeps=actor().is_staff)


def _file(complaint: Complaint) -> Case:
    me = actor()
    if me.member_id is None:
        return complaints.complain(Hand(Side.OFFICE, me.user_id, me.name), complaint, Source.OFFICE)
    if me.member_id == complaint.member_id:
        return complaints.complain(Hand(Side.MEMBER, me.user_id, me.name), complaint, Source.SELF)
    return complaints.complain(Hand(Side.COMPLAINANT, me.user_id, me.name), complaint, Source.MEMBER, me.member_id)
