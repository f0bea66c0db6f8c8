"""The bundle of a decision to take away: what `govern export` writes, for whoever has no command line."""

from werkzeug.wrappers import Response as Answer

from govern.overview import rules
from govern.overview.queries.bundle import bundle
from govern.overview.queries.dossier import decision_of, get_declared_sheet
from govern.overview.routes import bp
from govern.overview.routes.dossiers import Press
from govern.services.files.routes import send
from govern.voting.votes.queries.records import VoteDetail
from govern.web.access import allow


@bp.get("/decisions/<string:decision_id>/bundle.zip")
@allow(rules.may_export, decision=get_declared_sheet)
def bundle_file(decision: VoteDetail) -> Answer:
    """Everything the decision rests on, as one file that `govern verify` recomputes offline."""
    found = decision_of(decision)
    data = bundle([found], in_folders=False, paper=Press().dossier)
    return send(f"decision-{found.number}.zip", "application/zip", data)
