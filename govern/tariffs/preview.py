"""Every member's amount before anything is written: what `govern dues preview` prints, from two files. Pure."""

import json
from dataclasses import dataclass
from datetime import date
from typing import Any

from govern.kernel.currency import major_text
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.money import parse_major
from govern.tariffs.computing import Fee, Step, compute_all
from govern.tariffs.instalments import instalments_of, offers_of
from govern.tariffs.model import Tariff
from govern.tariffs.payers import NUMBER
from govern.tariffs.reading import read_tariff
from govern.tariffs.roster import read_roster
from govern.tariffs.weights import over_the_cap, votes_of

FORMAT = "govern-dues-preview/1"


@dataclass(frozen=True, slots=True)
class Preview:
    """The fees and votes of a year under a tariff; ``faults``: why nothing could be billed."""

    tariff: Tariff
    year: int
    fees: tuple[Fee, ...]
    votes: tuple[int, ...]
    faults: tuple[str, ...]
    warnings: tuple[str, ...]


def preview(tariff_text: str, members: bytes, *, year: int, on: date | None = None) -> Preview:
    """Return all fees of a year, or faults and no fee at all. Raise InputError when a file cannot be read."""
    tariff = read_tariff(tariff_text)
    (payers, left_out) = read_roster(members)
    if tariff.valid_from and year < tariff.valid_from.year:
        values = {"valid_from": tariff.valid_from, "year": year}
        raise InputError(_("The fee scale is valid from %(valid_from)s; it says nothing about %(year)s.", **values))
    if tariff.valid_to and year > tariff.valid_to.year:
        values = {"valid_to": tariff.valid_to, "year": year}
        raise InputError(_("The fee scale was valid until %(valid_to)s; it says nothing about %(year)s.", **values))
    fees, faults = compute_all(tariff, payers, year, on)
    votes: list[int] = []
    for fee in fees:
        try:
            votes.append(votes_of(tariff, fee, year, _paid(fee, tariff)))
        except InputError as fault:
            message = fault.faults[0]
            if not message.startswith(fee.payer.who):
                message = f"{fee.payer.who}: {message}"
            faults.append(message)
    if faults:
        return Preview(tariff, year, (), (), tuple(faults), ())
    shares = zip(map(_category, fees), votes, strict=True)
    return Preview(tariff, year, tuple(fees), tuple(votes), (), (*left_out, *over_the_cap(tariff, shares)))


def _category(fee: Fee) -> str:
    return fee.payer.category[0] if fee.payer.category else ""


def _paid(fee: Fee, tariff: Tariff) -> int | None:
    """Return what the list says that a member has paid, by which its votes may go; or None."""
    text = fee.payer.facts.get("paid", "")
    if not NUMBER.fullmatch(text):
        return None
    return parse_major(text.replace(",", ""), tariff.currency)


def as_json(found: Preview) -> str:
    """Return one JSON object, with amounts as texts in major units and as integers in minor units."""
    currency = found.tariff.currency
    sums: dict[str, int] = {}
    for fee in found.fees:
        key = _category(fee)
        sums[key] = sums.get(key, 0) + fee.amount_minor
    total = sum(fee.amount_minor for fee in found.fees)
    document = {
        "format": FORMAT,
        "tariff": found.tariff.name,
        "year": found.year,
        "currency": currency,
        "members": [_member(found, fee, votes) for fee, votes in zip(found.fees, found.votes, strict=True)],
        "total": major_text(total, currency),
        "total_minor": total,
        "joining_total": major_text(sum(fee.joining_minor for fee in found.fees), currency),
        "votes": sum(found.votes),
        "by_category": {key: major_text(sums[key], currency) for key in sorted(sums)},
        "warnings": list(found.warnings),
        "faults": list(found.faults),
    }
    return json.dumps(document, ensure_ascii=False, indent=1) + "\n"


def _member(found: Preview, fee: Fee, votes: int) -> dict[str, Any]:
    currency = found.tariff.currency
    return {
        "code": fee.payer.code,
        "name": fee.payer.name,
        "category": _category(fee),
        "rule": fee.rule,
        "relief": fee.relief,
        "amount": major_text(fee.amount_minor, currency),
        "amount_minor": fee.amount_minor,
        "joining_fee": major_text(fee.joining_minor, currency),
        "joining_fee_minor": fee.joining_minor,
        "votes": votes,
        "steps": [_step(step, currency) for step in fee.steps],
        "joining_steps": [_step(step, currency) for step in fee.joining_steps],
        "instalments": [
            {"due": day.isoformat(), "amount": major_text(minor, currency)}
            for day, minor in instalments_of(found.tariff, fee.amount_minor, found.year, fee.periods)
        ],
        "early_payment": [
            {"until": day.isoformat(), "amount": major_text(fee.amount_minor - off, currency)}
            for day, off in offers_of(found.tariff, fee.amount_minor, found.year)
        ],
    }


def _step(step: Step, currency: str) -> dict[str, str | None]:
    if step.minor is None:
        return {"text": step.text, "amount": None}
    return {"text": step.text, "amount": major_text(step.minor, currency)}


def as_text(found: Preview) -> str:
    currency = found.tariff.currency
    lines = [f"{found.tariff.name}, {found.year}, amounts in {currency}", ""]
    for fee, votes in zip(found.fees, found.votes, strict=True):
        head = f"{fee.payer.who}: {major_text(fee.amount_minor, currency)}"
        if found.tariff.votes or votes:
            noun = "vote" if votes == 1 else "votes"
            head += f", {votes} {noun}"
        lines.append(head)
        lines += [_row(step, currency) for step in fee.steps]
        if fee.joining_minor:
            lines.append(f"  joining fee {major_text(fee.joining_minor, currency)}")
        for day, minor in instalments_of(found.tariff, fee.amount_minor, found.year, fee.periods):
            lines.append(f"  due {day.isoformat()}: {major_text(minor, currency)}")
        for day, off in offers_of(found.tariff, fee.amount_minor, found.year):
            lines.append(f"  if paid in full by {day.isoformat()}: {major_text(fee.amount_minor - off, currency)}")
    total = major_text(sum(fee.amount_minor for fee in found.fees), currency)
    count = len(found.fees)
    members = "1 member" if count == 1 else f"{count} members"
    lines += ["", f"{members}, {total} in total", *(f"Note: {warning}" for warning in found.warnings)]
    return "\n".join(lines) + "\n"


def _row(step: Step, currency: str) -> str:
    amount = "" if step.minor is None else major_text(step.minor, currency)
    return f"  {amount:>14}  {step.text}"
