"""Downloading the bundle of a decision: what ``govern export`` writes, for those who have no command line."""

from werkzeug.wrappers import Response

from govern.overview.queries.bundle import build_bundle
from govern.overview.queries.dossier import decision_of, get_declared_vote
from govern.overview.routes.blueprint import bp
from govern.overview.routes.dossiers import DossierPrinter
from govern.overview.rules.access import may_export_decision
from govern.services.files.routes import send
from govern.voting.votes.queries.votes import VoteDetail
from govern.web.access import allow


@bp.get("/decisions/<number:decision_id>/bundle.zip")
@allow(may_export_decision, decision=get_declared_vote)
def bundle_file(decision: VoteDetail) -> Response:
    """Send everything the decision rests on, as one file that ``govern verify`` checks offline."""
    decided = decision_of(decision)
    content = build_bundle([decided], in_folders=False, paper=DossierPrinter().dossier)
    return send(f"decision-{decided.number}.zip", "application/zip", content)
