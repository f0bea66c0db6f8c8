"""The yearly statement of what a member gave and had, to be printed and shown to its owners."""

from flask import Response, make_response, url_for
from werkzeug.wrappers import Response as Answer

from govern.finance.dues.rules import may_read_dues_of
from govern.overview.queries.contributions import get_contribution
from govern.overview.routes import bp
from govern.people.members.queries.register import Card, get_card
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import allow
from govern.web.documents import render_document, render_print
from govern.web.pdf import Document
from govern.web.years import asked_year

TEMPLATE = "overview/contribution.html"


@bp.get("/members/<int:member_id>/contribution")
@allow(may_read_dues_of, member=get_card)
def contribution(member: Card) -> Response:
    """The statement as a page to be printed."""
    found, language = get_contribution(member.member, asked_year() or today_here().year), get_cluster().locale
    sender = found.statement.sender
    return make_response(render_print(TEMPLATE, language=language, notice=why_no_pdf(), found=found, sender=sender))


@bp.get("/members/<int:member_id>/contribution/pdf")
@allow(may_read_dues_of, member=get_card)
def contribution_pdf(member: Card) -> Answer:
    """The same as PDF."""
    found, language = get_contribution(member.member, asked_year() or today_here().year), get_cluster().locale
    html = render_document(TEMPLATE, language=language, found=found, sender=found.statement.sender)
    instead = url_for("overview.contribution", member_id=member.member.id, year=found.year)
    return send_pdf(Document(html), f"contribution-{found.statement.party.code}-{found.year}", instead)
