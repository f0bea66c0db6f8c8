"""An extract of approved minutes for a registry or a bank: a PDF to sign, and a file that ``govern verify`` checks."""

from collections.abc import Collection

from flask import Response, make_response, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Answer

from govern.kernel.canonical import canonical_bytes
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.zips import pack
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import Minutes, get_meeting, get_minutes
from govern.meetings.queries.seal import is_altered, parts_of
from govern.meetings.routes import bp
from govern.meetings.routes.minutes import on_paper
from govern.meetings.rules.access import may_read_minutes
from govern.meetings.rules.seal import EXTRACT_FILE, extract_of
from govern.services.audit.keys import signing_key
from govern.services.audit.rules.heads import public_bytes
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import actor, allow
from govern.web.documents import render_document, render_print
from govern.web.pages import page
from govern.web.pdf import Document

TEMPLATE = "meetings/extract_paper.html"


@bp.get("/<int:meeting_id>/minutes/extract")
@allow(may_read_minutes, meeting=get_meeting)
def extract(meeting: Meeting) -> Answer:
    """Choose among the items one may read in full (``item``, by number), and get the ``form``: pdf, print or file."""
    wanted, chosen = request.args.get("form"), sorted(set(request.args.getlist("item", type=int)))
    if not wanted or not chosen or meeting.sealed_facts is None:
        lines = [line for line in get_minutes(actor(), meeting).lines if not line.hidden]
        return page("meetings/extract.html", meeting=meeting, lines=lines, lacks_items=bool(wanted))
    told = on_paper(meeting) | {"extract": chosen}
    _check(told["minutes"], chosen)
    if wanted == "file":
        return _file(told["minutes"], chosen)
    if wanted == "print":
        return make_response(render_print(TEMPLATE, notice=why_no_pdf(), **told))
    instead = url_for(".extract", meeting_id=meeting.id, item=chosen, form="print")
    return send_pdf(Document(render_document(TEMPLATE, **told)), f"extract-{meeting.id}", instead)


def _check(found: Minutes, chosen: Collection[int]) -> None:
    if not set(chosen) <= {line.item.position for line in found.lines if not line.hidden}:
        raise NotAllowedError(_("An extract holds only items that you may read in full."))
    if is_altered(found):
        raise RuleBrokenError(_("This text was changed after its approval. Do not rely on it."))


def _file(found: Minutes, chosen: Collection[int]) -> Answer:
    told, key = canonical_bytes(extract_of(parts_of(found), chosen)), signing_key()
    signature = canonical_bytes({"public_key": public_bytes(key).hex(), "signature": key.sign(told).hex()})
    response = Response(pack({EXTRACT_FILE: told, "signature.json": signature}), mimetype="application/zip")
    response.headers["Content-Disposition"] = f"attachment; filename=extract-{found.meeting.id}.zip"
    return response
