"""The credit that an invoice states as applied on its day of issue. Earlier invoices stated none."""

import sqlalchemy as sa
from alembic import op

revision = "0085"
down_revision = "0084"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "applied_credit",
        sa.Column("invoice_id", sa.Integer(), nullable=False),
        sa.Column("minor", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(["invoice_id"], ["invoice.id"], name=op.f("fk_applied_credit_invoice_id_invoice")),
        sa.PrimaryKeyConstraint("invoice_id", name=op.f("pk_applied_credit")),
    )


def downgrade() -> None:
    op.drop_table("applied_credit")
