"""Whether the rows of a bank's table are money in or money out: proved by the file, said by a person, or asked."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from hashlib import sha256
from itertools import product
from typing import Any

from govern.bankfiles.balances import chains
from govern.bankfiles.model import Example, Question
from govern.bankfiles.rows import Row, Way
from govern.bankfiles.sheet import Sheet
from govern.bankfiles.table import OWN_ACCOUNTS
from govern.bankfiles.text import find_iban, is_iban
from govern.kernel.messages import gettext as _
from govern.tables.headings import UndecidedError, key_of

ANSWERS = "directions"
"""The setting of a map that holds a person's answers: key of a question -> 1 or -1. Whoever can ask passes it."""
NO_MARK = "plain"
"""What the settings money_in and money_out call the rows that have nothing but an amount."""
MOST_WAYS_TRIED = 6
"""The balances are tried with every direction of every way, which doubles the work with each."""
MOST_QUESTIONS = 12
UNSIGNED = Way("", 1, is_proved=True)
"""The way of amounts without a sign, in a table where others have a minus."""


@dataclass(frozen=True, slots=True)
class Directions:
    """The direction of each way, which is only a guess (or 0) where one of the ``questions`` has no answer.

    ``proved`` has a question for each of the other ways, answered by the file unless a person has overruled it.
    ``balance_sign`` is -1 where the balances count what is owed, as on the statement of a credit card.
    """

    of_way: Mapping[Way, int]
    questions: tuple[Question, ...]
    proved: tuple[Question, ...]
    balance_sign: int


def decide_directions(sheet: Sheet, rows: Sequence[Row], given: Mapping[str, Any]) -> Directions:
    """Return the directions of the rows, with a question for each way that the file does not prove.

    A running balance proves a way. So do signs and known headings, unless the balance contradicts them. But where a
    person can be asked, signs alone do not settle a table that may be a credit card's.
    """
    rows_by_way: dict[Way, list[Row]] = defaultdict(list)
    for row in rows:
        # An amount of 0 has no direction.
        if row.minor:
            rows_by_way[row.way].append(row)
    by_balance = _prove_by_balances(rows, list(rows_by_way))
    asks_about_signs = ANSWERS in given and _may_be_of_card(sheet, rows, given.get(OWN_ACCOUNTS, ()))
    of_way = {}
    questions = []
    proved = []
    for way, its_rows in rows_by_way.items():
        proof = _proof_of(way, by_balance.get(way, 0))
        habit = _recall_habit(sheet, way, its_rows, given)
        if habit > 0 and way not in by_balance:
            proof = habit
        question = _ask(sheet, way, its_rows, given, proof)
        if habit < 0 and not question.answer:
            question = replace(question, answer=habit)
        # Amounts without a sign that lower the balance are money out on a card too.
        is_doubted = asks_about_signs and not habit and (way.is_proved or proof > 0)
        if proof and not is_doubted:
            proved.append(replace(question, guess=proof, answer=question.answer or proof, is_proved=True))
        else:
            questions.append(question)
        of_way[way] = question.answer or proof or way.guess
    if len(questions) > MOST_QUESTIONS:
        raise UndecidedError(_("The credit or debit column contains too many different values. Specify the columns."))
    if len(proved) > MOST_QUESTIONS:
        proved = []
    counts_debt = bool(by_balance) and all(of_way[way] == -sign for way, sign in by_balance.items())
    is_said = all(question.answer for question in questions)
    balance_sign = -1 if counts_debt and is_said else 1
    return Directions(of_way=of_way, questions=tuple(questions), proved=tuple(proved), balance_sign=balance_sign)


def _recall_habit(sheet: Sheet, way: Way, rows: Sequence[Row], given: Mapping[str, Any]) -> int:
    """Return what an amount without a sign was in earlier files that had minuses too, or 0.

    A short file may have no minus at all, and then proves nothing by itself.
    """
    if sheet.mark >= 0 or way.guess < 0:
        return 0
    if way != UNSIGNED and any(figure.sign for figure in sheet.figures("amount")):
        return 0
    return int(given.get(ANSWERS, {}).get(_key_of_habit(sheet, rows), 0))


def _key_of_habit(sheet: Sheet, rows: Sequence[Row]) -> str:
    return _key_of(sheet, UNSIGNED, rows) + "s"


def _may_be_of_card(sheet: Sheet, rows: Sequence[Row], accounts: Sequence[str]) -> bool:
    """Return whether a table may be a credit card's, where purchases have no sign and repayments have a minus.

    Its balance counts the debt, so that adds up too. An IBAN tells a bank account from it, and so do mostly minuses.
    """
    if accounts and all(map(is_iban, accounts)):
        return False
    ways = [row.way for row in rows if row.minor]
    if sheet.mark >= 0 or any(letter.isalpha() for way in ways for letter in way.label):
        return False
    unsigned = [way for way in ways if not way.label]
    if 2 * len(unsigned) < len(ways):
        return False
    return not any(find_iban(cell) for row in rows for cell in (row.account, *row.cells))


def _proof_of(way: Way, by_balance: int) -> int:
    """Return the direction that the file proves for a way, or 0 where it proves none or contradicts itself."""
    if not way.is_proved:
        return by_balance
    if by_balance == -way.guess:
        return 0
    return way.guess


def _prove_by_balances(rows: Sequence[Row], ways: Sequence[Way]) -> dict[Way, int]:
    """Return the ways that have the same direction in every reading under which the balances add up."""
    if len(ways) > MOST_WAYS_TRIED or all(row.balance is None for row in rows):
        return {}
    rows_by_account: dict[tuple[str, str | None], list[Row]] = defaultdict(list)
    for row in rows:
        rows_by_account[row.account, row.currency].append(row)
    possible: dict[Way, set[int]] = defaultdict(set)
    for signs in product((1, -1), repeat=len(ways)):
        reading = dict(zip(ways, signs, strict=True))
        if all(_adds_up(of_account, reading) for of_account in rows_by_account.values()):
            for way, sign in reading.items():
                possible[way].add(sign)
    return {way: signs.pop() for way, signs in possible.items() if len(signs) == 1}


def _adds_up(rows: Sequence[Row], reading: Mapping[Way, int]) -> bool:
    """Return whether the balances follow from the amounts, read from the older end of the table to the newer.

    The days must decide the end: equal dues paid in, read from the wrong end, add up as equal sums paid out.
    """
    orders = []
    if rows[0].day <= rows[-1].day:
        orders.append(rows)
    if rows[0].day >= rows[-1].day:
        orders.append(rows[::-1])
    for ordered in orders:
        balances = (row.balance for row in ordered)
        amounts = (row.minor * reading.get(row.way, 0) for row in ordered)
        if chains(balances, amounts):
            return True
    return False


def _ask(sheet: Sheet, way: Way, rows: Sequence[Row], given: Mapping[str, Any], proof: int) -> Question:
    """Return the question about a way, with three of its rows, and with the answer if the map has one."""
    # An answer that was given for want of proof must not overrule a later file that has one.
    key = _key_of(sheet, way, rows) + {1: "i", -1: "o", 0: ""}[proof]
    answers = given.get(ANSWERS, {})
    answer = answers.get(key, 0)
    if not proof and not answer and len(sheet.rows) == 1:
        # But one that was given beside a balance holds for a single line, whose balance proves nothing.
        answer = answers.get(key + "i", 0)
    for setting, direction in (("money_in", 1), ("money_out", -1)):
        labels = [label.strip().casefold() for label in str(given.get(setting, "")).split(",")]
        if (way.label or NO_MARK).casefold() in labels:
            answer = direction
    # The first, the middle and the last row differ more than the first three would.
    places = sorted({0, len(rows) // 2, len(rows) - 1})
    examples = tuple(_example_of(sheet, rows[place]) for place in places)
    habit_key = _key_of_habit(sheet, rows) if way == UNSIGNED else ""
    return Question(
        key=key,
        habit_key=habit_key,
        label=way.label,
        count=len(rows),
        examples=examples,
        guess=way.guess,
        answer=answer,
    )


def _key_of(sheet: Sheet, way: Way, rows: Sequence[Row]) -> str:
    """Return a name for the question that is the same in the next file of this account with these columns."""
    table = sheet.table
    parts = [
        way.label.casefold(),
        *sorted({row.account for row in rows}),
        *map(key_of, table.headings),
        # The same headings mean something else once a person has chosen other columns for the amounts.
        str([table.columns.get(name) for name in ("amount", "debit", "credit", "mark")]),
    ]
    return sha256("\x1f".join(parts).encode()).hexdigest()[:16]


def _example_of(sheet: Sheet, row: Row) -> Example:
    texts = [sheet.cell(row.cells, name) for name in ("name", "kind", "reference")]
    return Example(
        line=row.line,
        day=row.day,
        amount_minor=abs(row.minor),
        currency=row.currency,
        text=" ".join(filter(None, texts)),
    )
