"""A message as data that can be stored with a record, and back: everybody reads it in their own language. Pure."""

from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from govern.kernel.currency import Money
from govern.kernel.messages import Message


def packed(value: Any) -> Any:
    """A message or one of its values as plain JSON data; days are dates, not instants."""
    if isinstance(value, Message):
        return {"one": value.one, "many": value.many, "values": {key: packed(one) for key, one in value.values.items()}}
    if isinstance(value, Decimal):
        return {"number": str(value)}
    if isinstance(value, Money):
        return {"minor": value.minor, "currency": value.currency}
    if isinstance(value, date):
        return {"day": value.isoformat()}
    if isinstance(value, Sequence) and not isinstance(value, str):
        return [packed(one) for one in value]
    return value if isinstance(value, int) else str(value)


def unpacked(data: Any) -> Any:
    """What ``packed`` was given."""
    if isinstance(data, list):
        return [unpacked(one) for one in data]
    if not isinstance(data, dict):
        return data
    if "one" in data:
        return Message(data["one"], data["many"], {key: unpacked(one) for key, one in data["values"].items()})
    if "number" in data:
        return Decimal(data["number"])
    return date.fromisoformat(data["day"]) if "day" in data else Money(data["minor"], data["currency"])
