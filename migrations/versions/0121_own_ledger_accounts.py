"""When a bank account left a shared ledger account, and how far the books reached before clearings were stored."""

import sqlalchemy as sa
from alembic import op

revision = "0121"
down_revision = "0120"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("bank_account", sa.Column("shared_account", sa.String(), nullable=True))
    op.add_column("bank_account", sa.Column("shared_until", sa.Date(), nullable=True))
    op.create_table(
        "earlier_books",
        sa.Column("last_entry_id", sa.Integer(), primary_key=True, autoincrement=False),
        sa.Column("last_booked_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("closed_through", sa.Date(), nullable=True),
        sa.Column("is_linked", sa.Boolean(), nullable=False),
    )
    op.execute(
        """
        INSERT INTO earlier_books (last_entry_id, last_booked_at, closed_through, is_linked)
        SELECT
            (SELECT max(id) FROM entry),
            (SELECT max(at) FROM line_booking),
            (SELECT max(last_on) FROM closing WHERE reopened_at IS NULL),
            false
        WHERE EXISTS (SELECT 1 FROM entry)
        """
    )


def downgrade() -> None:
    op.drop_table("earlier_books")
    op.drop_column("bank_account", "shared_until")
    op.drop_column("bank_account", "shared_account")
