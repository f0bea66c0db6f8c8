"""The deposits of an earlier year that a bill has taken off its amount."""

import sqlalchemy as sa
from alembic import op

revision = "0168"
down_revision = "0167"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("voucher", sa.Column("deposit_minor", sa.BigInteger()))
    op.create_table(
        "deposit",
        sa.Column("entry_id", sa.Integer(), sa.ForeignKey("entry.id"), primary_key=True, autoincrement=False),
        sa.Column("bill_id", sa.Integer(), sa.ForeignKey("entry.id"), nullable=False, index=True),
    )


def downgrade() -> None:
    op.drop_table("deposit")
    op.drop_column("voucher", "deposit_minor")
