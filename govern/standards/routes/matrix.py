"""Who keeps which clause, and who has an agreement with whom."""

from flask import Response, request, url_for
from flask_babel import gettext as _

from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here
from govern.standards.queries import open_book
from govern.standards.routes import bp
from govern.standards.rules import Clause, may_compare, may_see_network, reads_states
from govern.tasks.rules import answers_for
from govern.web.access import actor, allow
from govern.web.pages import page


def links() -> list[dict[str, str]]:
    """Pages about commitments that the reader may open, for ``ui.sections``."""
    own, found = answers_for(actor()).member_id, []
    if own is not None:
        href = url_for("standards.commitments", member_id=own)
        found.append({"label": _("Our commitments"), "href": href, "icon": "badge-check"})
    if may_compare(actor()):
        found.append({"label": _("Who complies"), "href": url_for("standards.matrix"), "icon": "list-checks"})
    if may_see_network(actor()):
        found.append({"label": _("Agreements"), "href": url_for("standards.network"), "icon": "handshake"})
    return [*found, {"label": _("Laws"), "href": url_for("standards.laws"), "icon": "scale"}]


@bp.get("/matrix")
@allow(may_compare)
def matrix() -> Response:
    """The clauses of one standard by members: what others are told, or all for those who read it."""
    today, everything, asked = today_here(), reads_states(actor()), request.args.get("standard")
    book = open_book(today)
    shown = next((each for each in book.held if each.standard.code == asked), next(iter(book.held), None))
    at = shown.standard.code if shown else ""
    one, rows = book._replace(held=[shown] if shown else []), []
    for member in list_roll(today):
        lines = one.lines_of(member.id, member.category_code)
        rows.append((member, {line.clause.code: line.state if everything else line.told for line in lines}))
    asked_of = {code for _who, cells in rows for code in cells}
    return page(
        "standards/commitments/matrix.html",
        views=[
            {"label": one.title, "href": url_for(".matrix", standard=one.code), "current": one.code == at}
            for one in (each.standard for each in book.held)
        ],
        shown=shown,
        clauses=[clause for clause in shown.clauses if clause.code in asked_of] if shown else [],
        rows=[(member, cells) for member, cells in rows if cells],
        everything=everything,
        links=links(),
    )


@bp.get("/network")
@allow(may_see_network)
def network() -> Response:
    """For each clause that asks for an agreement: which members have one, with whom, and who has none."""
    today = today_here()
    book, roll = open_book(today), list_roll(today)
    names = {member.id: member.name for member in roll}
    found: dict[tuple[int, str], tuple[Clause, list[tuple[str, list[str]]]]] = {}
    for member in roll:
        for line in book.lines_of(member.id, member.category_code):
            if line.clause.partner:
                proofs = [proof for proof in line.proofs if proof.counts_on(today)]
                others = {side for proof in proofs for side in (proof.member_id, proof.partner_id)} - {member.id}
                with_whom = sorted(names[other] for other in others if other in names)
                found.setdefault(line.key, (line.clause, []))[1].append((member.name, with_whom))
    gaps_first = [(clause, sorted(members, key=lambda one: bool(one[1]))) for clause, members in found.values()]
    return page("standards/commitments/network.html", found=gaps_first, links=links())
