"""The three switches: the public face, a decision, a member's consent."""

from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.overview.queries.dossier import decision_of, get_declared_sheet
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.public.actions import set_public
from govern.public.queries import is_published, obstacle_of
from govern.public.routes import bp
from govern.public.rules import Published, may_publish
from govern.standards.rules.commitments import may_answer
from govern.voting.votes.queries.votes import VoteDetail
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, submitted
from govern.web.pages import page


def _switch(kind: Published, object_id: int, **words: Any) -> Response:
    """``words``: title, lead, back, seen (the public page), and what stands against it as obstacle."""
    form, wanted = PlainForm(), request.form.get("public") == "yes"
    done = _("It is public now.") if wanted else _("It is no longer public.")
    if submitted(form, lambda: set_public(actor(), kind, object_id, public=wanted), done):
        return redirect(url_for(request.endpoint or "", **(request.view_args or {})), code=303)
    is_public, face = is_published(kind, object_id), is_published(Published.FACE)
    return page("public/switch.html", form=form, kind=kind, is_public=is_public, face=face, **words)


@bp.route("/publishing", methods=["GET", "POST"])
@allow(may_publish)
def switch_face() -> Response:
    lead = _(
        "Anybody can read the standards in force, the members, and the decisions and reports that you publish. "
        "Nothing about persons, ballots or dues is shown. The form for complaints works in any case."
    )
    back, seen = url_for("conduct.index"), url_for("public.index")
    return _switch(Published.FACE, 0, title=_("Public pages"), lead=lead, back=back, seen=seen)


@bp.route("/publishing/decisions/<string:decision_id>", methods=["GET", "POST"])
@allow(may_publish, decision=get_declared_sheet)
def switch_decision(decision: VoteDetail) -> Response:
    decided = decision_of(decision)
    return _switch(
        Published.DECISION,
        decided.id,
        title=_("Publish decision %(number)s", number=decided.number),
        lead=_("Anybody can read its title, text, day, result and state. Nobody sees who voted or how."),
        back=url_for("overview.decision", decision_id=decided.number),
        seen=url_for("public.row", kind="decisions", key=decided.number),
        obstacle=obstacle_of(decision, decided),
    )


@bp.route("/publishing/members/<int:member_id>", methods=["GET", "POST"])
@allow(may_answer, member=get_member)
def switch_consent(member: Member) -> Response:
    return _switch(
        Published.CONSENT,
        member.id,
        title=_("Show our standards in public"),
        lead=_(
            "The public register names each standard that you keep in full and for which your evidence was accepted. "
            "It shows no gap, no reason and no file."
        ),
        back=url_for("members.show", member_id=member.id),
        seen=url_for("public.row", kind="members", key=member.code),
    )
