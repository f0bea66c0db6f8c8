"""The term that a resignation cut short; what a minuted decision replaces or leaves to do; why a record is undone."""

import sqlalchemy as sa
from alembic import op

revision = "0151"
down_revision = "0150"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("appointment", sa.Column("resigned", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("appointment", sa.Column("full_valid_to", sa.Date()))
    op.add_column("appointment", sa.Column("full_term_to", sa.Date()))
    op.add_column("item_decision", sa.Column("replaces_number", sa.String()))
    op.add_column(
        "item_decision", sa.Column("seats_unchecked", sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.add_column("paper_vote", sa.Column("undo_reason", sa.String()))


def downgrade() -> None:
    op.drop_column("paper_vote", "undo_reason")
    op.drop_column("item_decision", "seats_unchecked")
    op.drop_column("item_decision", "replaces_number")
    op.drop_column("appointment", "full_term_to")
    op.drop_column("appointment", "full_valid_to")
    op.drop_column("appointment", "resigned")
