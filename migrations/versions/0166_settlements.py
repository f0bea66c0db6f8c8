"""Which unpaid cost a payment settles, and the day of a late bill. Nobody knows either for earlier entries."""

import sqlalchemy as sa
from alembic import op

revision = "0166"
down_revision = "0165"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "settlement",
        sa.Column("leg_id", sa.Integer(), sa.ForeignKey("leg.id"), primary_key=True, autoincrement=False),
        sa.Column("debt_id", sa.Integer(), sa.ForeignKey("leg.id"), nullable=False, index=True),
    )
    op.add_column("voucher", sa.Column("dated_on", sa.Date()))


def downgrade() -> None:
    op.drop_column("voucher", "dated_on")
    op.drop_table("settlement")
