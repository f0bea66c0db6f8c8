"""Which unpaid cost a payment settles. Earlier entries get no row, because nobody knows what has paid them."""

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


def downgrade() -> None:
    op.drop_table("settlement")
