"""The page on which a member that cannot be deleted ends as entered by mistake."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.actions.mistakes import list_to_cancel
from govern.overview.actions import end_as_mistake
from govern.overview.forms import MistakeForm
from govern.overview.queries.mistakes import list_signs_of_life
from govern.overview.routes.blueprint import bp
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.access import may_manage_members
from govern.web.access import actor, allow
from govern.web.forms import submitted, text_value
from govern.web.pages import page


@bp.route("/members/<int:member_id>/mistake", methods=["GET", "POST"])
@allow(may_manage_members, member=get_member)
def mistaken_member(member: Member) -> Response:
    form = MistakeForm()
    back = url_for("members.show", member_id=member.id)
    if submitted(form, lambda: end_as_mistake(actor(), member, reason=text_value(form.reason)), _("Saved.")):
        return redirect(back, code=303)
    return page(
        "overview/mistaken_member.html",
        form=form,
        member=member,
        invoices=list_to_cancel(member.id),
        refusal=_("This member's record must be kept"),
        used_in=list_signs_of_life(member),
        ways_on=[(_("Merge with another member"), url_for(".leaving", member_id=member.id, how="merged"))],
        back=back,
    )
