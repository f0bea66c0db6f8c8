"""The register anybody may read: generated from the state of today, never typed."""

from flask import Response

from govern.kernel import clock
from govern.people.members.queries.public import list_public
from govern.people.members.routes import bp
from govern.services.cluster.queries import get_cluster
from govern.web.access import public
from govern.web.pages import page


@bp.get("/register")
@public("Anybody may read which organisations belong to the cluster, and nothing of any person")
def public_register() -> Response:
    """Members of today with category, class, since when, and where they are."""
    cluster = get_cluster()
    today = clock.today(cluster.zone)
    return page("members/public_register.html", lines=list_public(today), day=today, cluster=cluster)
