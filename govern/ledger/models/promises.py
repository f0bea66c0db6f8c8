"""What departments promised to give."""

from datetime import date

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.extensions import Model


@certified()
class Promise(Model):
    """One instalment of a grant or of help in kind (``amount_minor`` 0), and when it came.

    ``document``: where it was promised; ``proof``: what shows that it came. Money is booked in ``fund_code``.
    """

    __tablename__ = "promise"
    __table_args__ = (CheckConstraint("amount_minor >= 0", name="not_negative"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    department_id: Mapped[int] = mapped_column(ForeignKey("department.id"), index=True)
    fund_code: Mapped[str] = mapped_column(ForeignKey("fund.code"))
    what: Mapped[str]
    document: Mapped[str]
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    currency: Mapped[str]
    promised_on: Mapped[date]
    delivered_on: Mapped[date | None]
    proof: Mapped[str] = mapped_column(default="")
