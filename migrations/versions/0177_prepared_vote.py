"""Whether a decision in the minutes has prepared the vote that it settles."""

import sqlalchemy as sa
from alembic import op

revision = "0177"
down_revision = "0176"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("item_decision", sa.Column("prepared_vote", sa.Boolean(), nullable=False, server_default=sa.false()))


def downgrade() -> None:
    op.drop_column("item_decision", "prepared_vote")
