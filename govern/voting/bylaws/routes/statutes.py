"""The page "Your statutes": the few questions that nearly all statutes answer."""

from datetime import date

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern import database
from govern.people.accounts.rules.browsers import local_path
from govern.services.cluster.queries import today_here
from govern.services.cluster.routes.setting_up import to_next_step
from govern.voting.bylaws.actions.statutes import save_statutes
from govern.voting.bylaws.forms.statutes import StatutesForm, statutes_form
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.paper_votes import find_voted_rule
from govern.voting.bylaws.queries.profiles import purpose_of
from govern.voting.bylaws.queries.statutes import StatuteRules, get_statute_rules, is_unseen_default, read_statutes
from govern.voting.bylaws.routes.blueprint import bp
from govern.voting.bylaws.rules.access import may_write_bylaws
from govern.voting.bylaws.rules.statutes import Statutes
from govern.voting.bylaws.rules.statutes_text import describe_statutes
from govern.web.access import actor, allow
from govern.web.forms import submitted
from govern.web.pages import page
from govern.web.shell import wants_fragment
from govern.web.transaction import release


@bp.route("/statutes", methods=["GET", "POST"])
@allow(may_write_bylaws)
def statutes() -> Response:
    """Answer or confirm the questions. ``?next=`` is the page that waits for that, ``?since=`` proposes a day."""
    rules = get_statute_rules(today_here())
    stored = read_statutes(rules)
    form = statutes_form(stored)
    next_url = local_path(request.args.get("next"))

    def act() -> None:
        save_statutes(actor(), form.read(stored), since=form.since.data)

    if submitted(form, act, _("Your statutes have been saved.")):
        if next_url:
            return redirect(next_url, code=303)
        return to_next_step("statutes", url_for(".statutes"))
    if not form.is_submitted():
        form.since.data = request.args.get("since", today_here(), type=date.fromisoformat)
    return page(
        "bylaws/statutes.html",
        form=form,
        rules=rules,
        voted=_list_voted(rules),
        paragraphs=_describe_answers(form, stored),
        next_url=next_url,
        asks_day=not is_unseen_default(rules.ordinary),
    )


@bp.post("/statutes/preview")
@allow(may_write_bylaws)
def preview_statutes() -> Response:
    """Say back what has been answered so far; nothing is written."""
    release()
    database.set_mode(database.READ)
    stored = read_statutes(get_statute_rules(today_here()))
    form = statutes_form(stored)
    form.validate()
    if not wants_fragment():
        return redirect(url_for(".statutes"), code=303)
    return page("bylaws/statutes_text.html", paragraphs=_describe_answers(form, stored))


def _describe_answers(form: StatutesForm, stored: Statutes) -> list[tuple[str, list[str]]]:
    if any(field.errors for field in form):
        return []
    return describe_statutes(form.read(stored))


def _list_voted(rules: StatuteRules) -> list[RuleProfile]:
    return [rule for rule in rules.asked if find_voted_rule(rule.code, rule.body_id, purpose_of(rule))]


def ask_for_statutes() -> Response | None:
    """Lead whoever can answer them to the statutes, and from there back to the page that was asked for."""
    if request.method != "GET" or not may_write_bylaws(actor()):
        return None
    return redirect(url_for("bylaws.statutes", next=request.full_path.removesuffix("?")), code=303)
