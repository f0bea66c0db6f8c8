"""Which motions set the budget of a year, and what the funds allow."""

from sqlalchemy import BigInteger, ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.extensions import Model


@certified()
class Budget(Model):
    """A motion whose lines belong to the budget of a year; of a line that several set, the last one adopted counts."""

    __tablename__ = "budget"

    motion_id: Mapped[int] = mapped_column(ForeignKey("motion.id"), primary_key=True, autoincrement=False)
    year: Mapped[int]


@certified()
class Limit(Model):
    """What an agreement lets a department pay; without a department: all of them together.

    ``cost``: the kind of cost it holds for, "" for every kind. ``on_total``: of all those lines together, not of each.
    ``share``: a fraction such as 1/2, "" without one; ``ceiling_minor``: an amount; both hold where both are given.
    ``proofs``: the papers it asks for beside a cost (rules.spending.PROOFS).
    From ``from_year`` on, until a later one for the same takes its place.
    """

    __tablename__ = "budget_limit"

    id: Mapped[int] = mapped_column(primary_key=True)
    department_id: Mapped[int | None] = mapped_column(ForeignKey("department.id"))
    cost: Mapped[str] = mapped_column(default="")
    on_total: Mapped[bool]
    share: Mapped[str] = mapped_column(default="")
    ceiling_minor: Mapped[int | None] = mapped_column(BigInteger)
    document: Mapped[str]
    proofs: Mapped[str] = mapped_column(default="")
    from_year: Mapped[int]
