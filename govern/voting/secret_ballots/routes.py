"""The pages of secret votes: who holds the key, sealing a ballot, opening all of them, receipts."""

from bisect import bisect_right
from typing import Any

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Role
from govern.kernel.canonical import canonical_bytes
from govern.kernel.errors import InputError, NotFoundError
from govern.people.accounts.queries.people import list_holders as list_people
from govern.services.cluster.queries import today_here
from govern.voting.secret_ballots import rules as secrecy
from govern.voting.secret_ballots.actions import give_share, locked_by, name_holders, seal_ballot, set_passphrase
from govern.voting.secret_ballots.forms import CeremonyForm, HoldersForm, PassphraseForm
from govern.voting.secret_ballots.queries import (
    KeyRing,
    find_box,
    find_holder,
    find_own_receipt,
    find_proof,
    get_key_ring,
    key_ring_of,
    list_commitments,
    salt_of,
)
from govern.voting.votes.forms import BallotForm, read_choice
from govern.voting.votes.queries.ballots import find_own_elector
from govern.voting.votes.queries.counting import turnout_of
from govern.voting.votes.queries.votes import VoteDetail, get_vote, get_vote_detail
from govern.voting.votes.routes.ballots import (
    COUNTED,
    NOTHING,
    OWN,
    PagePart,
    Secret,
    Sent,
    ask_again,
    ballot_page,
    common,
    find_marked,
    or_too_late,
    own_form,
    papers,
    show_named,
    shown_beside,
)
from govern.voting.votes.rules.access import may_cast, may_manage_prepared, may_see, may_see_ballots
from govern.voting.votes.rules.lifecycle import FEW, VoteKind, VoteState
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, submitted
from govern.web.pages import page
from govern.web.transaction import release

HOLDING = (Role.SECRETARIAT, Role.CHAIR, Role.SEAT, Role.TREASURER, Role.AUDITOR)
SHOWN = 200

bp = Blueprint("secret_ballots", __name__, url_prefix="/votes")


def show_secret(vote: VoteDetail, sent: Sent) -> Response:
    """The ballot, how far the opening of the ballots is, or the result without names."""
    box = find_box(vote.vote.id) if vote.state in COUNTED else None
    if box is not None and box.opened_at is None:
        return _sealed(vote, key_ring_of(vote))
    if vote.vote.kind is VoteKind.MOTION and vote.state is VoteState.OPEN:
        return _ballot(vote, sent=sent)
    return show_named(vote)


PAGES = Secret(
    show_secret,
    PagePart("secret_ballots/opened.html", lambda vote: {"box": find_box(vote.vote.id)}),
    "secret_ballots/key_card.html",
)


@bp.post("/<int:vote_id>/sealed-ballots")
@allow(may_cast)
@or_too_late
def seal(vote_id: int) -> Response:
    """Seal and cast, or replace, the ballot of a secret motion."""
    choice = read_choice(request.form.get("choice"))
    if choice is None:
        return ask_again(get_vote_detail(vote_id), _ballot)
    try:
        seal_ballot(actor(), vote_id, {"choice": choice.value}, mandate=request.form.get("mandate", ""))
    except InputError:  # what is missing stands beside its field
        return ask_again(get_vote_detail(vote_id), _ballot)
    if marked := find_marked(vote_id, OWN):
        return _ballot(marked, sent=Sent(cast=OWN))
    return redirect(url_for("votes.show", vote_id=vote_id, _anchor="ballot"), code=303)


def _ballot(vote: VoteDetail, form: BallotForm | None = None, sent: Sent = NOTHING) -> Response:
    own = find_own_elector(actor(), vote.vote)
    if form is None:
        form = own_form({"mandate": own.mandate.number if own.mandate else ""}, sent)
    else:
        form.ask_again(own.mandate.number if own.mandate else None)
    return ballot_page(
        "secret_ballots/ballot.html",
        vote,
        own,
        form=form,
        receipt=own.ballot,
        **shown_beside(vote, own, sent),
    )


def _sealed(vote: VoteDetail, ring: KeyRing) -> Response:
    own = find_own_elector(actor(), vote.vote)
    return page(
        "secret_ballots/closed.html",
        ring=ring,
        own=own,
        turnout=turnout_of(vote.vote),
        may_hold=secrecy.may_hold(actor(), ring),
        may_follow=secrecy.may_follow(actor(), ring),
        **common(vote),
        **papers(vote, own),
    )


@bp.route("/<int:vote_id>/key-holders", methods=["GET", "POST"])
@allow(may_manage_prepared, vote=get_vote_detail)
def key_holders(vote: VoteDetail) -> Response:
    """Say who holds the key, and how many are needed."""
    ring = get_key_ring(vote.vote.id)
    names = ("first", "second", "third", "fourth", "fifth")
    held = dict(zip(names, map(str, ring.holder_ids), strict=False)) or {"first": str(actor().user_id)}
    form = editing(HoldersForm, **held, needed=ring.box.needed if ring.box else 1)
    form.offer([(user.id, user.name) for user in list_people(HOLDING, today_here())])
    if submitted(
        form,
        lambda: name_holders(actor(), vote.vote, form.chosen(), needed=form.needed.data or 0),
        _("Saved. Each key holder must now sign in and set a passphrase."),
    ):
        return redirect(url_for(".key_holders", vote_id=vote.vote.id), code=303)
    return page("secret_ballots/key_holders.html", vote=vote, ring=ring, form=form, me=actor().user_id)


@bp.route("/<int:vote_id>/passphrase", methods=["GET", "POST"])
@allow(secrecy.may_set_passphrase, vote=get_key_ring)
def passphrase(vote: KeyRing) -> Response:
    """Set a holder's own passphrase for the ballots of this vote; only what it opens is stored."""
    form, vote_id = PassphraseForm(), vote.vote.id
    if submitted(
        form, lambda: _set(form, vote_id), _("Your passphrase is set. You need it when the ballots are opened.")
    ):
        return redirect(url_for("votes.index"), code=303)
    return page("secret_ballots/passphrase.html", vote=vote.sheet, form=form, own=find_holder(actor(), vote_id))


def _set(form: PassphraseForm, vote_id: int) -> None:
    given = form.passphrase.data or ""
    secrecy.check_passphrase(given, form.again.data or "")
    me = actor()
    release()  # the derivation is slow on purpose; nobody waits for our lock meanwhile
    locked = locked_by(given)
    set_passphrase(me, get_vote(vote_id), locked)


@bp.get("/<int:vote_id>/ceremony")
@allow(secrecy.may_follow, vote=get_key_ring)
def ceremony(vote: KeyRing) -> Response:
    """How far the opening of the ballots is; for a holder, the form that gives its part of the key."""
    return _ceremony_page(vote, CeremonyForm())


@bp.post("/<int:vote_id>/ceremony")
@allow(secrecy.may_hold, vote=get_key_ring)
def open_ballots(vote: KeyRing) -> Response:
    """Use the holder's part of the key; the last one that is needed opens the ballots."""
    form, vote_id = CeremonyForm(), vote.vote.id
    if not form.validate_on_submit() or attempt(form, lambda: give_passphrase(form, vote_id)) is None:
        return _ceremony_page(get_key_ring(vote_id), form)
    return redirect(url_for("secret_ballots.ceremony", vote_id=vote_id), code=303)


def give_passphrase(form: CeremonyForm, vote_id: int) -> bool:
    """Use the reader's part of the key; returns whether the ballots are open."""
    me, salt = actor(), salt_of(actor(), vote_id)
    if not salt:
        raise NotFoundError
    release()  # the derivation is slow on purpose; nobody waits for our lock meanwhile
    private = locked_by(form.passphrase.data or "", salt).private
    return give_share(me, get_vote(vote_id), private)


def _ceremony_page(ring: KeyRing, form: CeremonyForm) -> Response:
    if not ring.vote.secret:
        raise NotFoundError
    turnout, own = turnout_of(ring.vote), find_holder(actor(), ring.vote.id)
    shown: dict[str, Any] = {"vote": ring.sheet, "ring": ring, "own": own, "turnout": turnout, "few": FEW}
    return page(
        "secret_ballots/ceremony.html", form=form, me=actor().user_id, sees=may_see(actor(), ring.sheet), **shown
    )


@bp.get("/<int:vote_id>/receipt")
@allow(may_see, vote=get_vote_detail)
def receipt(vote: VoteDetail) -> Response:
    """That the reader's sealed ballot is in the log, with the proof."""
    mine = find_own_receipt(actor(), vote.vote.id)
    proof = find_proof(mine[0]) if mine else None
    return page("secret_ballots/receipt.html", vote=vote, mine=mine, proof=proof)


@bp.get("/<int:vote_id>/receipt-file")
@allow(may_see, vote=get_vote_detail)
def receipt_file(vote: VoteDetail) -> Response:
    mine = find_own_receipt(actor(), vote.vote.id)
    proof = find_proof(mine[0]) if mine else None
    if proof is None:
        raise NotFoundError
    response = Response(canonical_bytes(proof.to_dict()) + b"\n", mimetype="application/json")
    response.headers["Content-Disposition"] = f"attachment; filename=receipt-{vote.vote.id}.json"
    return response


@bp.get("/<int:vote_id>/commitments")
@allow(may_see_ballots, vote=get_vote_detail)
def commitments(vote: VoteDetail) -> Response:
    """The hashes of all sealed ballots that count, published at closing."""
    if not vote.vote.secret:
        raise NotFoundError
    found = list_commitments(vote.vote)
    start = bisect_right(found, request.args.get("after", ""))
    lines, rest = found[start : start + SHOWN], found[start + SHOWN :]
    return page(
        "secret_ballots/commitments.html",
        vote=vote,
        total=len(found),
        lines=lines,
        more=lines[-1] if rest else None,
        list_hash=secrecy.hash_of_list(found),
    )
