"""The content of a decision's certificate, built from what was frozen and counted."""

from collections import Counter
from collections.abc import Sequence
from json import loads

from flask_babel import get_locale
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.voting.bylaws.queries.profiles import as_shown
from govern.voting.bylaws.rules.sentences import sentences
from govern.voting.votes import signals
from govern.voting.votes.models import Decision, Elector, Vote
from govern.voting.votes.queries.calls import find_call, list_mandates
from govern.voting.votes.queries.counting import verdict_of
from govern.voting.votes.queries.documents import list_documents
from govern.voting.votes.queries.kinds import Verdict
from govern.voting.votes.queries.notes import list_carriers
from govern.voting.votes.queries.reach import reach_of_vote
from govern.voting.votes.queries.votes import VoteDetail, bylaw_of_vote, get_vote_detail, list_extensions
from govern.voting.votes.rules.results import steps_of

FORMAT = "govern-certificate/1"


def hash_verdict(verdict: Verdict) -> str:
    return sha256_hex(canonical_text(verdict.to_dict()).encode())


def certificate_document(decision: Decision, *, declared_as: str) -> dict[str, object]:
    """Return everything that a decision rests on: rule, roll, recusals, proxies, arithmetic, hashes and declarer.

    The document is signed, so its keys are a stored format. An election adds fields of its own.
    """
    detail = get_vote_detail(decision.vote_id)
    vote = detail.vote
    call = find_call(vote.id)
    result = loads(decision.result)
    bylaw = bylaw_of_vote(detail)
    fields_of_kind: dict[str, object] = {}
    if kind := signals.vote_kinds.find(vote.kind):
        question = kind.get(vote)
        bylaw = kind.explain(question, bylaw)
        fields_of_kind = kind.certify(question, result)
    extensions = [
        {"from": extension.closed_at, "to": extension.closes_at, "reason": extension.reason}
        for extension in list_extensions(vote.id)
    ]
    proxies = [{"code": code, "label": label, "holder": holder} for code, label, holder in list_carriers(vote.id)]
    resolutions = {code: number for code, _label, number in list_mandates(vote.id) if number}
    advice = {"advisory": True} if decision.advisory else {}
    waiver = {"notice_waived": True} if vote.notice_waived else {}
    # A meeting's second call is no further vote, but the same one with another quorum in its frozen rule.
    has_lower_quorum = vote.room is not None and call is None and vote.rule != detail.profile.rule
    second_call = {"second_call": True} if has_lower_quorum else {}
    # Without titles, as the text is there only as a hash: somebody who was recused gets this document too.
    hashes = [document["sha256"] for document in list_documents(vote.motion_id)]
    documents = {"document_hashes": hashes} if hashes else {}
    counts = reach_of_vote(vote).counts
    missed = {"missed": counts} if counts else {}
    return {
        **missed,
        **fields_of_kind,
        **documents,
        **waiver,
        **advice,
        **second_call,
        "format": FORMAT,
        "number": decision.number,
        "title": decision.title,
        "body": detail.body_name,
        "vote": vote.id,
        "call": call.call if call else 1,
        "rule": {"name": detail.profile.shown_name, "version": detail.profile.version, "source": detail.profile.source},
        "sentences": sentences(as_shown(bylaw)),
        "rule_hash": vote.rule_hash,
        "terms_hash": sha256_hex(vote.terms.encode()),
        "text_hash": vote.text_hash,
        "record_date": vote.record_date,
        "opened_at": vote.opens_at,
        "closed_at": vote.closes_at,
        "extensions": extensions,
        "roll": _summarise_roll(vote),
        "proxies": proxies,
        "resolutions": resolutions,
        "outcome": decision.outcome,
        "steps": steps_of(result),
        "result_hash": decision.result_hash,
        "declared_by": decision.declared_by,
        "declared_as": declared_as,
        "declared_at": decision.declared_at,
    }


def translate_sentences(detail: VoteDetail, stored: Sequence[str]) -> list[str]:
    """Turn stored English sentences about the rule and the count into messages in the reader's language.

    It counts the ballots again, except for English. A sentence that rule and ballots no longer give stays as it is.
    """
    bylaw = bylaw_of_vote(detail)
    if kind := signals.vote_kinds.find(detail.vote.kind):
        bylaw = kind.explain(kind.get(detail.vote), bylaw)
    is_english = str(get_locale()).startswith("en")
    steps = () if is_english else steps_of(verdict_of(detail.vote, detail.count).to_dict())
    # A message equals its English text, so looking up the stored text finds the translatable message.
    messages = {message: message for message in (*sentences(bylaw), *steps)}
    return [messages.get(sentence, sentence) for sentence in stored]


def _summarise_roll(vote: Vote) -> dict[str, object]:
    """Return what a decision's certificate says of the frozen roll: totals, and who was recused."""
    columns = (Elector.code, Elector.label, Elector.college, Elector.weight, Elector.entitled, Elector.recused)
    statement = select(*columns).where(Elector.vote_id == vote.id).order_by(Elector.code)
    rows = db.session.execute(statement).all()
    voting = [row for row in rows if row.entitled and not row.recused]
    colleges = Counter(row.college or "" for row in voting)
    return {
        "entitled": len(voting),
        "votes": sum(row.weight for row in voting),
        "without_a_vote": sum(not row.entitled for row in rows),
        "colleges": dict(sorted(colleges.items())),
        # A certificate is handed to outsiders, so the ground stays empty here, and only the roll keeps it.
        "recused": [{"code": row.code, "label": row.label, "ground": ""} for row in rows if row.recused],
    }
