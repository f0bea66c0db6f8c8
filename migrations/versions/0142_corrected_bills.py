"""Corrections of invoices and of tariffs; a member's billing address; invoices sent by post."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0142"
down_revision = "0141"
branch_labels = None
depends_on = None

OF_MEMBER = ("billing_name", "billing_address", "billing_country", "billing_tax_number")


def upgrade() -> None:
    for name in OF_MEMBER:
        op.add_column("member", sa.Column(name, sa.String(), nullable=False, server_default=""))
    op.add_column("assessment", sa.Column("joined_on", sa.Date()))
    op.add_column("instalment", sa.Column("original_id", sa.Integer()))
    op.add_column("invoice_sending", sa.Column("by_post", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column(
        "invoice_replacement", sa.Column("credited_minor", sa.BigInteger(), nullable=False, server_default="0")
    )
    with op.batch_alter_table("tariff") as batch:
        batch.add_column(sa.Column("version", sa.Integer(), nullable=False, server_default="1"))
        batch.drop_constraint(op.f("uq_tariff_from_year"), type_="unique")
        batch.create_unique_constraint("uq_tariff_version", ["from_year", "version"])
    op.create_table(
        "tariff_correction",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("draft_id", sa.Integer(), sa.ForeignKey("tariff_draft.id"), nullable=False, index=True),
        sa.Column("adopted_by", sa.String(), nullable=False),
        sa.Column("reason", sa.String(), nullable=False),
        sa.Column("asked_by_id", sa.Integer(), nullable=False),
        sa.Column("asked_by", sa.String(), nullable=False),
        sa.Column("closed_at", Instant()),
        sa.Column("agreed_by", sa.String(), nullable=False),
    )
    op.create_table(
        "kept_invoice",
        sa.Column("invoice_id", sa.Integer(), sa.ForeignKey("invoice.id"), primary_key=True),
        sa.Column("calculated_minor", sa.BigInteger(), nullable=False),
        sa.Column("due_on", sa.Date(), nullable=False),
    )
    op.create_table("year_to_correct", sa.Column("year", sa.Integer(), primary_key=True, autoincrement=False))


def downgrade() -> None:
    op.drop_table("year_to_correct")
    op.drop_table("kept_invoice")
    op.drop_table("tariff_correction")
    with op.batch_alter_table("tariff") as batch:
        batch.drop_constraint("uq_tariff_version", type_="unique")
        batch.create_unique_constraint(op.f("uq_tariff_from_year"), ["from_year"])
        batch.drop_column("version")
    op.drop_column("invoice_replacement", "credited_minor")
    op.drop_column("invoice_sending", "by_post")
    op.drop_column("instalment", "original_id")
    op.drop_column("assessment", "joined_on")
    for name in OF_MEMBER:
        op.drop_column("member", name)
