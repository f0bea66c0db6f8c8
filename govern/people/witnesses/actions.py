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
from govern.kernel.tls import client_context
from govern.people.accounts.queries.people import list_holders
from govern.people.installation.queries import awaits_confirmation
from govern.people.installation.rules.addresses import check_address
from govern.people.witnesses import rules
from govern.people.witnesses.models import Witness
from govern.people.witnesses.queries import list_witnesses
from govern.people.witnesses.rules import Fault
from govern.services.audit.actions import record
from govern.services.audit.models import Cosignature
from govern.services.audit.queries.checkpoints import sign_checkpoint
from govern.services.audit.queries.gaps import find_log_name
from govern.services.audit.queries.heads import find_latest_head, load_tree
from govern.services.audit.rules.checkpoints import find_cosignature, parse_witness_key, with_path
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail

TIMEOUT_SECONDS = 10
LONGEST_ANSWER = 100_000
TRIES = 3


def add_witness(actor: Actor, address: str, key: str) -> None:
    """Add a witness once it has signed the newest head. A witness with the same key gets the new address."""
    parsed = parse_witness_key(key)
    key = str(parsed)
    # People paste the address with or without the path of the request.
    address = check_address(address).rstrip("/").removesuffix("/add-checkpoint")
    if awaits_confirmation():
        raise RuleBrokenError(
            _("This is a restored copy. First go to the home page and confirm that it replaces the original.")
        )
    answer = _ask(address, key, 0)
    if isinstance(answer, Fault):
        raise InputError(rules.MEANINGS[answer])
    witness = db.session.scalar(db.select(Witness).filter_by(key=key)) or Witness(name=parsed.name, key=key)
    witness.address = address
    witness.not_before = clock.now()
    db.session.add(witness)
    _note(witness, answer)
    db.session.flush()
    record(actor, "witness.named", "witness", witness.id, after={"address": address, "key": key})


def remove_witness(actor: Actor, witness: Witness) -> None:
    """Stop asking a witness. What it has signed stays in certificates and bundles."""
    record(actor, "witness.removed", "witness", witness.id, before={"address": witness.address, "key": witness.key})
    subject = _("The witness %(name)s has been removed", name=witness.name)
    _mail_overseers(
        witness,
        "removed",
        subject,
        _("%(name)s has removed this witness, so it no longer checks the records.", name=actor.signature),
    )
    db.session.delete(witness)


def send_heads() -> None:
    """Ask each witness that has not signed the newest head. This is for the worker, and commits by itself."""
    if awaits_confirmation():  # it may be a trial, after whose heads the witnesses would refuse the original
        return
    to_ask = []
    with database.in_mode(database.READ):
        head = find_latest_head()
        witnesses = list_witnesses()
        log_name = find_log_name() if witnesses else None
        for witness, signature in witnesses:
            if head is None or witness.not_before > clock.now():
                continue
            signed_size = 0
            # To a witness, the log is a new one once it has a new name.
            if signature and signature.note.startswith(f"{log_name}\n"):
                signed_size = signature.size
            if witness.fault or signed_size != head.size:
                # Plain values, because the rollback expires the rows.
                to_ask.append((witness.id, witness.address, witness.key, signed_size))
        db.session.rollback()
    for witness_id, address, key, signed_size in to_ask:
        answer = _ask(address, key, signed_size)
        # While it was asked, it may have been removed, and its id given to another one.
        current = db.session.get(Witness, witness_id, with_for_update=True)
        if current is not None and current.key == key:
            _note(current, answer)
        db.session.commit()


def _note(witness: Witness, answer: Cosignature | Fault) -> None:
    """Store a witness's signature, or why it gave none. A refusal of a new kind is logged and mailed."""
    if isinstance(answer, Cosignature):
        witness.fault = None
        if db.session.get(Cosignature, (answer.key, answer.size)) is None:  # an earlier signature proves more
            db.session.add(answer)
        return
    witness.not_before = clock.now() + rules.pause_after(answer)
    if answer is Fault.AWAY:
        witness.fault = witness.fault or answer  # being away does not hide an earlier refusal
    elif answer is not witness.fault:
        witness.fault = answer
        record(SYSTEM, "witness.refused", "witness", witness.id, after={"key": witness.key, "reason": answer.value})
        _mail_overseers(
            witness, answer, _("The witness %(name)s is refusing to sign", name=witness.name), rules.MEANINGS[answer]
        )


def _mail_overseers(witness: Witness, what: str, subject: str, text: str) -> None:
    """Mail auditors, chairs and administrators what has happened with a witness."""
    for user in list_holders(rules.NOTIFIED_ROLES, today_here()):
        with translated_for(user):
            queue_mail(
                key=f"witness:{witness.id}:{what}:{clock.now().isoformat()}:{user.id}",
                to=user.email,
                subject=subject,
                text=_("%(happened)s. %(todo)s", happened=subject, todo=text),
                button=(_("See the witnesses"), link("/audit/witnesses", "")),
                user_id=user.id,
            )


def _ask(address: str, key: str, signed_size: int) -> Cosignature | Fault:
    """Ask a witness to sign the newest head, with the proof that it continues the head of ``signed_size`` entries."""
    witness_named_size = False
    for _try in range(TRIES):
        # The head is read anew for each try: another worker may have sent the witness a newer one.
        db.session.rollback()
        with database.in_mode(database.READ):
            head = find_latest_head()
            note, _log_key = sign_checkpoint(head)
            size = head.size if head else 0
            if signed_size > size:
                if witness_named_size:  # it has signed more entries than the log has
                    db.session.rollback()
                    return Fault.OTHER_PAST
                signed_size = 0  # only our own table says so, and the witness is asked what it has seen
            proof = []
            if 0 < signed_size < size:
                proof = load_tree(size).consistency(signed_size)
            db.session.rollback()
        status, answer = _post(f"{address}/add-checkpoint", with_path(f"old {signed_size}", proof, note))
        if status == HTTPStatus.OK:
            cosignature = find_cosignature(note + answer, parse_witness_key(key))
            if cosignature is not None:
                line, signed_at = cosignature
                return Cosignature(key=key, size=size, note=note, line=line, signed_at=signed_at)
        # With "409 Conflict" a witness says which size it really signed last, and the proof is made from there.
        names_size = status == HTTPStatus.CONFLICT and re.fullmatch(r"[0-9]{1,19}\n?", answer)
        if not names_size or int(answer) == signed_size:
            return rules.fault_in(status, answer, signed_size=signed_size)
        signed_size = int(answer)
        witness_named_size = True
    return Fault.AWAY


def _post(url: str, body: str) -> tuple[int, str]:
    """Return the answer's status (0 for none) and text. No redirect is followed: a competitor may run a witness."""
    opener = OpenerDirector()
    for handler in (ProxyHandler(), HTTPHandler(), HTTPSHandler(context=client_context())):
        opener.add_handler(handler)
    try:
        asked = Request(url, body.encode(), {"Content-Type": "text/plain"})  # noqa: S310 - HTTP(S) alone is handled
        with opener.open(asked, timeout=TIMEOUT_SECONDS) as answer:
            return answer.status, answer.read(LONGEST_ANSWER).decode(errors="replace")
    except OSError, HTTPException, ValueError:
        return 0, ""
