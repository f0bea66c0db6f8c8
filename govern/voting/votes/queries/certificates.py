"""The content of a certificate, built from what is frozen and counted."""

from collections import Counter
from collections.abc import Sequence
from json import loads

from flask_babel import get_locale
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.voting.bylaws.rules.sentences import sentences
from govern.voting.votes import signals
from govern.voting.votes.models import Decision, Elector, Vote
from govern.voting.votes.queries.kinds import Verdict
from govern.voting.votes.queries.life import bylaw_of_sheet, find_call, list_extensions, list_mandates
from govern.voting.votes.queries.notes import list_carriers
from govern.voting.votes.queries.records import VoteDetail, get_sheet
from govern.voting.votes.queries.verdicts import verdict_of
from govern.voting.votes.rules.results import steps_of

FORMAT = "govern-certificate/1"


def verdict_hash(vote: Vote) -> str:
    """Hash of the result as it is computed now; RuleBrokenError before closing."""
    return hash_of(verdict_of(vote))


def hash_of(verdict: Verdict) -> str:
    """The hash a decision keeps of its result."""
    return sha256_hex(canonical_text(verdict.to_dict()).encode())


def certificate_document(decision: Decision, *, declared_as: str) -> dict[str, object]:
    """Everything a decision rests on: rule in sentences, roll, recusals, proxies, arithmetic, hashes, declarer.

    A vote that is no motion adds what its kind says of it.
    """
    sheet = get_sheet(decision.vote_id)
    vote, call, result = sheet.vote, find_call(decision.vote_id), loads(decision.result)
    bylaw, told = bylaw_of_sheet(sheet), {}
    if kind := signals.vote_kinds.find(vote.kind):
        asked = kind.get(vote)
        bylaw, told = kind.explain(asked, bylaw), kind.certify(asked, result)
    return told | {
        "format": FORMAT,
        "number": decision.number,
        "title": decision.title,
        "body": sheet.body_name,
        "vote": vote.id,
        "call": call.call if call else 1,
        "rule": {"name": sheet.profile.name, "version": sheet.profile.version, "source": sheet.profile.source},
        "sentences": sentences(bylaw),
        "rule_hash": vote.rule_hash,
        "terms_hash": sha256_hex(vote.terms.encode()),
        "text_hash": vote.text_hash,
        "record_date": vote.record_date,
        "opened_at": vote.opens_at,
        "closed_at": vote.closes_at,
        "extensions": [
            {"from": each.closed_at, "to": each.closes_at, "reason": each.reason} for each in list_extensions(vote.id)
        ],
        "roll": _roll(vote),
        "proxies": [{"code": code, "label": label, "holder": holder} for code, label, holder in list_carriers(vote.id)],
        "resolutions": {code: number for code, _label, number in list_mandates(vote.id) if number},
        "outcome": decision.outcome,
        "steps": steps_of(result),
        "result_hash": decision.result_hash,
        "declared_by": decision.declared_by,
        "declared_as": declared_as,
        "declared_at": decision.declared_at,
    }


def in_words(sheet: VoteDetail, told: Sequence[str]) -> list[str]:
    """Sentences about the rule and the count, stored in English, as messages that become the reader's.

    One that rule and ballots no longer give stays as it was stored. Counts the ballots again, but not for English.
    """
    if str(get_locale() or "en").startswith("en"):
        return list(told)
    bylaw = bylaw_of_sheet(sheet)
    if kind := signals.vote_kinds.find(sheet.vote.kind):
        bylaw = kind.explain(kind.get(sheet.vote), bylaw)
    known = {line: line for line in (*sentences(bylaw), *steps_of(verdict_of(sheet.vote, sheet.count).to_dict()))}
    return [known.get(line, line) for line in told]


def _roll(vote: Vote) -> dict[str, object]:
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
        # A certificate is handed to outsiders. The format has a ground; it is the roll that keeps it.
        "recused": [{"code": row.code, "label": row.label, "ground": ""} for row in rows if row.recused],
    }
