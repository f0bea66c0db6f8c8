"""Upload and serve the cluster's logo."""

from base64 import b64encode

from flask import request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError
from govern.services.cluster import actions, queries
from govern.services.cluster.forms import LogoForm
from govern.services.cluster.routes.blueprint import bp, redirect_to
from govern.services.cluster.rules.settings import may_change_settings
from govern.web.access import actor, allow, public
from govern.web.forms import submitted
from govern.web.pages import page
from govern.web.transaction import reads_first


@bp.route("/logo", methods=["GET", "POST"])
@allow(may_change_settings)
@reads_first
def logo() -> Response:
    """Upload the cluster's logo, or remove it."""
    form = LogoForm()
    png: bytes | None
    if "remove" in request.form:
        png = None
        message = _("Removed.")
    else:
        # Without a file the action gets empty bytes and refuses them. None would remove the logo.
        png = form.file.data.read() if form.file.data else b""
        message = _("Saved.")
    if submitted(form, lambda: actions.set_logo(actor(), png), message):
        return redirect_to("cluster.logo")
    return page("cluster/logo.html", form=form, cluster=queries.get_cluster(), shown=queries.find_logo() is not None)


@bp.get("/logo.png")
@public("Anybody may see the cluster's logo")
def logo_file() -> Response:
    found = queries.find_logo()
    if found is None:
        raise NotFoundError
    return Response(found, mimetype="image/png", headers={"X-Content-Type-Options": "nosniff"})


@bp.app_template_global()
def logo_source(stylesheet: str) -> str:
    """Return the ``src`` of the logo in a document; "" for none.

    A document without a ``stylesheet`` becomes a PDF, which loads nothing, so it gets the picture itself.
    """
    if not queries.get_cluster().has_logo:
        return ""
    if stylesheet:
        return url_for("cluster.logo_file")
    return f"data:image/png;base64,{b64encode(queries.find_logo() or b'').decode()}"
