"""The pages that show all members side by side."""

from functools import cache, partial

from flask import get_template_attribute, request, url_for
from werkzeug.wrappers import Response

from govern.services.cluster.queries import today_here
from govern.standards.models import Waiting
from govern.standards.queries.comparisons import get_matrix
from govern.standards.queries.network import list_network
from govern.standards.queries.questions import get_catalogue
from govern.standards.queries.reach import list_due_days, list_unreached
from govern.standards.routes import labels
from govern.standards.routes.blueprint import bp
from govern.standards.routes.commitments import STATES
from govern.standards.routes.notation import Wording
from govern.standards.routes.tabs import list_tabs
from govern.standards.rules.access import (
    may_compare_members,
    may_draft_standard,
    may_read_all_answers,
    may_read_answers,
    may_see_partners,
)
from govern.standards.rules.commitments import PUBLIC_STATES, State
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.paging import PAGE_SIZE

COLUMNS = 30
"""So many clauses stand side by side in the matrix. Only a longer standard has further pages."""
SELF_EVIDENT = {State.SHOWN, State.KEPT, State.EXEMPT}


@bp.get("/matrix")
@allow(may_compare_members)
def matrix() -> Response:
    """Show all members against the clauses of one ``?standard=``, from ``?row=`` and ``?column=`` on."""
    catalogue = get_catalogue(today_here())
    by_code = {questionnaire.adopted.standard.code: questionnaire for questionnaire in catalogue.current}
    first = next(iter(by_code.values()), None)
    chosen = by_code.get(request.args.get("standard", ""), first)
    views = []
    for code, questionnaire in by_code.items():
        title = questionnaire.adopted.standard.title
        views.append({"label": title, "href": url_for(".matrix", standard=code), "current": questionnaire is chosen})
    # Members are competitors, so they do not learn why another one does not comply.
    sees_everything = may_read_all_answers(actor())
    details = {}
    if sees_everything:
        details = {state: str(STATES[state].word) for state in State if state not in SELF_EVIDENT}
    standard = chosen.adopted.standard if chosen else None
    return page(
        "standards/commitments/matrix.html",
        views=views,
        standard_labels=labels,
        standard=standard,
        matrix=get_matrix(catalogue, chosen) if chosen else None,
        unreached=list_unreached(list_due_days(Waiting.standard_id == standard.id)) if standard else set(),
        row=max(0, request.args.get("row", 0, type=int)),
        column=max(0, request.args.get("column", 0, type=int)),
        height=PAGE_SIZE,
        width=COLUMNS,
        public_states=PUBLIC_STATES,
        everything=sees_everything,
        details=details,
        may_name=standard is not None and may_draft_standard(actor(), standard),
        tabs=list_tabs([questionnaire.adopted for questionnaire in catalogue.current]),
    )


@bp.get("/network")
@allow(may_compare_members)
def network() -> Response:
    """Show, for each clause that needs an agreement, which members have one and, except to liaisons, with whom."""
    catalogue = get_catalogue(today_here())
    return page(
        "standards/commitments/network.html",
        found=list_network(catalogue),
        standing_tag=cache(get_template_attribute("standards/commitments/standing.html", "standing_tag")),
        wording=Wording(),
        shows_partners=may_see_partners(actor()),
        may_open=partial(may_read_answers, actor()),
        tabs=list_tabs([questionnaire.adopted for questionnaire in catalogue.current]),
    )
