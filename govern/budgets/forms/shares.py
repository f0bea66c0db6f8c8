"""The question before a draft lowers a payer's share: a department reviews only the lines that it shares."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from flask_babel import gettext as _

from govern.budgets.rules.limits import Costed
from govern.budgets.rules.revisions import LostShare, list_lost_shares
from govern.kernel.canonical import digest
from govern.kernel.errors import InputError
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.subjects import SubjectDraft


@dataclass(frozen=True, slots=True)
class SharesQuestion:
    """``answer``: the ``mark`` of the list that was confirmed."""

    lost: Sequence[LostShare]
    answer: str

    @property
    def mark(self) -> str:
        """Return the value of the box to tick, so that a tick holds only for the shares that stood beside it."""
        return digest([list(share) for share in self.lost])

    def check(self) -> None:
        if self.lost and self.answer != self.mark:
            raise InputError(
                _(
                    "Some funders' shares are lower than before. Enter the shares again, or confirm that the lower "
                    "amounts are correct."
                )
            )


def ask_about_shares(
    form: Any, lines: Sequence[Costed], stored: Sequence[Costed], replaced: Sequence[Costed]
) -> SharesQuestion:
    """Compare the lines with the stored ones, and with those that a sheet ``replaced`` before they were saved."""
    lost = list_lost_shares(lines, replaced)
    named = {(share.title, share.payer_id) for share in lost}
    lost += [share for share in list_lost_shares(lines, stored) if (share.title, share.payer_id) not in named]
    return SharesQuestion(lost, form.get("lower_shares", ""))


def write_replaced(lines: Sequence[SubjectDraft], payers: Sequence[Department]) -> str:
    """Return lines as the text in which the page carries them."""
    return figures.write("", lines, get_cluster().currency, {payer.id: payer.code for payer in payers})


def read_replaced(text: str, payers: Sequence[Department]) -> list[SubjectDraft]:
    codes = {payer.id: payer.code for payer in payers}
    lines: list[SubjectDraft] = []
    for row in filter(figures.is_budget_line, text.splitlines()):
        # A payer may have been deleted since, and then has no share to lose.
        with suppress(InputError):
            lines += figures.read([row], get_cluster().currency, codes)
    return lines
