"""The invoice that a payment names, what was deducted from it, the small amount, and quiet bank accounts."""

import sqlalchemy as sa
from alembic import op

revision = "0143"
down_revision = "0142"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "named_invoice",
        sa.Column("entry_id", sa.Integer(), sa.ForeignKey("entry.id"), primary_key=True),
        sa.Column("invoice_id", sa.Integer(), sa.ForeignKey("invoice.id"), nullable=False, index=True),
    )
    op.create_table(
        "deduction",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("payment_id", sa.Integer(), sa.ForeignKey("payment.id"), nullable=False, unique=True),
        sa.Column("movement_id", sa.Integer(), sa.ForeignKey("account_movement.id")),
        sa.Column("relief_id", sa.Integer(), sa.ForeignKey("relief.id")),
    )
    op.create_table(
        "small_amount",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("amount_minor", sa.BigInteger(), nullable=False),
        sa.Column("valid_from", sa.Date()),
        sa.Column("draft_id", sa.Integer(), sa.ForeignKey("tariff_draft.id"), unique=True),
        sa.Column("asked_by_id", sa.Integer(), nullable=False),
        sa.Column("asked_by", sa.String(), nullable=False),
        sa.Column("refused_on", sa.Date()),
    )
    op.create_table(
        "quiet_account",
        sa.Column("account_id", sa.Integer(), sa.ForeignKey("bank_account.id"), primary_key=True),
        sa.Column("until_on", sa.Date(), nullable=False),
    )


def downgrade() -> None:
    for table in ("quiet_account", "small_amount", "deduction", "named_invoice"):
        op.drop_table(table)
