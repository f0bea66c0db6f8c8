"""Name and remove witnesses, and send them the newest head. No transaction is open while one is asked."""

import re
from http import HTTPStatus
from http.client import HTTPException
from urllib.request import HTTPHandler, HTTPSHandler, OpenerDirector, ProxyHandler, Request

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import list_holders
from govern.people.installation.queries import awaits_confirmation
from govern.people.installation.rules import check_address
from govern.people.witnesses import rules
from govern.people.witnesses.models import Witness
from govern.people.witnesses.queries import list_witnesses
from govern.people.witnesses.rules import Fault
from govern.services.audit.actions import record
from govern.services.audit.models import Cosignature
from govern.services.audit.queries import find_latest_head, load_tree
from govern.services.audit.queries.checkpoints import sign_checkpoint
from govern.services.audit.rules.heads import find_cosignature, parse_witness_key, with_path
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import link, queue_mail

SECONDS, LONGEST_ANSWER, TRIES = 10, 100_000, 3


def add_witness(actor: Actor, address: str, key: str) -> None:
    """Keep a witness if it signs the newest head; the key of one that is there gives it a new address."""
    name, address = parse_witness_key(key).name, check_address(address).rstrip("/").removesuffix("/add-checkpoint")
    if awaits_confirmation():
        raise RuleBrokenError(_("This is a restored copy. Confirm on Home first that it replaces the original."))
    if isinstance(answer := _ask(address, key, 0), Fault):
        raise InputError(rules.MEANINGS[answer])
    witness = db.session.scalar(db.select(Witness).filter_by(key=key)) or Witness(name=name, key=key)
    witness.address, witness.not_before = address, clock.now()
    db.session.add(witness)
    _note(witness, answer)
    db.session.flush()
    record(actor, "witness.named", "witness", witness.id, after={"address": address, "key": key})


def remove_witness(actor: Actor, witness: Witness) -> None:
    """Ask it no more; what it has signed stays in certificates and bundles."""
    record(actor, "witness.removed", "witness", witness.id, before={"address": witness.address, "key": witness.key})
    subject = _("The witness %(name)s was removed", name=witness.name)
    _tell(witness, "removed", subject, _("%(name)s removed it. It no longer checks the record.", name=actor.signature))
    db.session.delete(witness)


def send_heads() -> None:
    """Ask each witness that has not signed the newest head. For the worker: commits by itself."""
    if awaits_confirmation():  # it may be a trial, after whose heads the witnesses would refuse the original
        return
    with database.in_mode(database.READ):
        head = find_latest_head()
        due = [(one, signed.size if signed else 0) for one, signed in list_witnesses() if one.not_before <= clock.now()]
        asked = [(one.id, one.address, one.key, old) for one, old in due if head and (one.fault or old != head.size)]
        db.session.rollback()
    for witness_id, address, key, old in asked:
        answer = _ask(address, key, old)
        witness = db.session.get(Witness, witness_id, with_for_update=True)
        if witness and witness.key == key:
            _note(witness, answer)
        db.session.commit()


def _note(witness: Witness, answer: Cosignature | Fault) -> None:
    if isinstance(answer, Cosignature):
        witness.fault = None
        db.session.add(db.session.get(Cosignature, (answer.key, answer.size)) or answer)  # the earlier proves more
        return
    witness.not_before = clock.now() + rules.pause_after(answer)
    if answer is Fault.AWAY:
        witness.fault = witness.fault or answer
    elif answer is not witness.fault:
        witness.fault = answer
        record(SYSTEM, "witness.refused", "witness", witness.id, after={"key": witness.key, "reason": answer.value})
        _tell(witness, answer, _("The witness %(name)s refuses to sign", name=witness.name), rules.MEANINGS[answer])


def _tell(witness: Witness, what: str, subject: str, text: str) -> None:
    for user in list_holders(rules.TOLD, today_here()):
        with translated_for(user):
            queue_mail(
                key=f"witness:{witness.id}:{what}:{clock.now().isoformat()}:{user.id}",
                to=user.email,
                subject=subject,
                text=_("%(happened)s. %(todo)s", happened=subject, todo=text),
                button=(_("See the witnesses"), link("/audit/witnesses", "")),
                user_id=user.id,
            )


def _ask(address: str, key: str, old: int) -> Cosignature | Fault:
    """``old``: the size it signed last. If it knows better, the head is read again: another worker may be ahead."""
    for _try in range(TRIES):
        db.session.rollback()
        with database.in_mode(database.READ):
            note, _own = sign_checkpoint(head := find_latest_head())
            size = head.size if head else 0
            path = load_tree(size).consistency(old) if 0 < old < size else []
            db.session.rollback()
        status, answer = _post(f"{address}/add-checkpoint", with_path(f"old {old}", path, note))
        if status == HTTPStatus.OK and (signed := find_cosignature(note + answer, parse_witness_key(key))):
            return Cosignature(key=key, size=size, note=note, line=signed[0], signed_at=signed[1])
        if status != HTTPStatus.CONFLICT or not re.fullmatch(r"[0-9]{1,19}\n?", answer) or int(answer) == old:
            return rules.BY_STATUS.get(status, Fault.AWAY)
        old = int(answer)
    return Fault.AWAY


def _post(url: str, body: str) -> tuple[int, str]:
    """Status and text of the answer; 0 for none. No redirect is followed: a witness may be a competitor's."""
    opener = OpenerDirector()
    for handler in (ProxyHandler(), HTTPHandler(), HTTPSHandler()):
        opener.add_handler(handler)
    try:
        asked = Request(url, body.encode(), {"Content-Type": "text/plain"})  # noqa: S310 - HTTP(S) alone is handled
        with opener.open(asked, timeout=SECONDS) as answer:
            return answer.status, answer.read(LONGEST_ANSWER).decode(errors="replace")
    except (OSError, HTTPException, ValueError):
        return 0, ""
