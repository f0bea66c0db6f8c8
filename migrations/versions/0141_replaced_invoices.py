"""Which invoice replaces which."""

import sqlalchemy as sa
from alembic import op

revision = "0141"
down_revision = "0140"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "invoice_replacement",
        sa.Column("invoice_id", sa.Integer(), sa.ForeignKey("invoice.id"), primary_key=True),
        sa.Column("replaced_id", sa.Integer(), sa.ForeignKey("invoice.id"), nullable=False, unique=True),
    )


def downgrade() -> None:
    op.drop_table("invoice_replacement")
