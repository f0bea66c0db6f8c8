"""Payment notices in place of invoices, and the numbers of the accountant's invoices for them."""

import sqlalchemy as sa
from alembic import op

revision = "0144"
down_revision = "0143"
branch_labels = None
depends_on = None


def upgrade() -> None:
    # Columns are added and dropped in place, so that invoices keep their triggers.
    op.add_column("billing", sa.Column("issues", sa.String(), nullable=False, server_default=""))
    op.add_column("invoice", sa.Column("is_notice", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.create_table(
        "accountant_number",
        sa.Column("invoice_id", sa.Integer(), sa.ForeignKey("invoice.id"), primary_key=True),
        sa.Column("number", sa.String(), nullable=False),
    )


def downgrade() -> None:
    op.drop_table("accountant_number")
    op.drop_column("invoice", "is_notice")
    op.drop_column("billing", "issues")
