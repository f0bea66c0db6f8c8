"""Naming the key holders, their passphrases, and the ceremony that opens the ballots."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Role
from govern.kernel.errors import NotFoundError
from govern.people.accounts.queries.people import list_holders as list_people
from govern.services.cluster.queries import today_here
from govern.voting.secret_ballots import rules as secrecy
from govern.voting.secret_ballots.actions.ceremony import give_share
from govern.voting.secret_ballots.actions.keys import derive_key, name_holders, set_passphrase
from govern.voting.secret_ballots.forms import CeremonyForm, HoldersForm, PassphraseForm
from govern.voting.secret_ballots.queries.boxes import KeyRing, find_holder, get_key_ring, salt_of
from govern.voting.secret_ballots.routes.blueprint import bp
from govern.voting.votes.queries.counting import turnout_of
from govern.voting.votes.queries.votes import VoteDetail, get_vote, get_vote_detail
from govern.voting.votes.rules.access import may_manage_prepared_vote, may_see_vote
from govern.voting.votes.rules.lifecycle import FEW
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, submitted
from govern.web.pages import page
from govern.web.transaction import release

KEY_HOLDER_ROLES = (Role.SECRETARIAT, Role.CHAIR, Role.SEAT, Role.TREASURER, Role.AUDITOR)


@bp.route("/<int:vote_id>/key-holders", methods=["GET", "POST"])
@allow(may_manage_prepared_vote, vote=get_vote_detail)
def key_holders(vote: VoteDetail) -> Response:
    """Say who holds the key, and how many are needed."""
    ring = get_key_ring(vote.vote.id)
    names = ("first", "second", "third", "fourth", "fifth")
    holder_ids = ring.holder_ids or [actor().user_id]
    chosen = {name: str(user_id) for name, user_id in zip(names, holder_ids, strict=False)}
    needed = ring.box.needed if ring.box else 1
    form = editing(HoldersForm, **chosen, needed=needed)
    form.offer([(user.id, user.name) for user in list_people(KEY_HOLDER_ROLES, today_here())])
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
    form = PassphraseForm()
    vote_id = vote.vote.id
    if submitted(
        form,
        lambda: _save_passphrase(form, vote_id),
        _("Your passphrase has been set. You will need it when the ballots are opened."),
    ):
        return redirect(url_for("votes.index"), code=303)
    return page("secret_ballots/passphrase.html", vote=vote.detail, form=form, own=find_holder(actor(), vote_id))


def _save_passphrase(form: PassphraseForm, vote_id: int) -> None:
    given = form.passphrase.data or ""
    secrecy.check_passphrase(given, form.again.data or "")
    me = actor()
    release()  # the derivation is slow on purpose; nobody waits for our lock meanwhile
    locked = derive_key(given)
    set_passphrase(me, get_vote(vote_id), locked)


@bp.get("/<int:vote_id>/ceremony")
@allow(secrecy.may_follow_ceremony, vote=get_key_ring)
def ceremony(vote: KeyRing) -> Response:
    """Show how far the opening of the ballots is and, to a holder, the form for the passphrase."""
    return _ceremony_page(vote, CeremonyForm())


@bp.post("/<int:vote_id>/ceremony")
@allow(secrecy.may_open_ballots, vote=get_key_ring)
def open_ballots(vote: KeyRing) -> Response:
    """Use the holder's part of the key; the last one that is needed opens the ballots."""
    form = CeremonyForm()
    vote_id = vote.vote.id
    if not form.validate_on_submit() or attempt(form, lambda: give_passphrase(form, vote_id)) is None:
        return _ceremony_page(get_key_ring(vote_id), form)
    return redirect(url_for("secret_ballots.ceremony", vote_id=vote_id), code=303)


def give_passphrase(form: CeremonyForm, vote_id: int) -> bool:
    """Use the reader's share of the key, and return whether the ballots are open now."""
    me = actor()
    salt = salt_of(me, vote_id)
    if not salt:
        raise NotFoundError
    release()  # the derivation is slow on purpose; nobody waits for our lock meanwhile
    private = derive_key(form.passphrase.data or "", salt).private
    return give_share(me, get_vote(vote_id), private)


def _ceremony_page(ring: KeyRing, form: CeremonyForm) -> Response:
    """Show the opening of the ballots, with the form for a passphrase. A vote that is not secret has none."""
    if not ring.vote.secret:
        raise NotFoundError
    return page(
        "secret_ballots/ceremony.html",
        form=form,
        vote=ring.detail,
        ring=ring,
        turnout=turnout_of(ring.vote),
        own=find_holder(actor(), ring.vote.id),
        few=FEW,
        me=actor().user_id,
        sees=may_see_vote(actor(), ring.detail),
    )
