"""Which line of a statement confirms an entry, and which entry replaces a mistake."""

import sqlalchemy as sa
from alembic import op

revision = "0119"
down_revision = "0118"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "clearing",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("booking_id", sa.Integer(), sa.ForeignKey("line_booking.id"), nullable=False, index=True),
        sa.Column("entry_id", sa.Integer(), sa.ForeignKey("entry.id"), nullable=False, index=True),
        sa.Column("account_code", sa.String(), sa.ForeignKey("account.code"), nullable=False),
        sa.Column("amount_minor", sa.BigInteger(), nullable=False),
    )
    op.create_table(
        "entry_correction",
        sa.Column("entry_id", sa.Integer(), sa.ForeignKey("entry.id"), primary_key=True, autoincrement=False),
        sa.Column("reversal_id", sa.Integer(), sa.ForeignKey("entry.id"), nullable=False, unique=True),
        sa.Column("replacement_id", sa.Integer(), sa.ForeignKey("entry.id"), nullable=True, index=True),
    )


def downgrade() -> None:
    op.drop_table("entry_correction")
    op.drop_table("clearing")
