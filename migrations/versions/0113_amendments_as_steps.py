"""An amendment is numbered within its motion, and the vote on it says what it amends."""

import sqlalchemy as sa
from alembic import op

revision = "0113"
down_revision = "0112"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("amendment", sa.Column("number", sa.Integer(), nullable=False, server_default="0"))
    op.add_column("vote", sa.Column("amendment_id", sa.Integer(), nullable=True))
    op.add_column("vote", sa.Column("amends_id", sa.Integer(), nullable=True))
    # Titles, minutes and certificates call the stored ones by their key.
    op.execute("UPDATE amendment SET number = id")
    op.execute(
        """
        UPDATE vote SET
            amendment_id = (SELECT id FROM amendment WHERE amendment.vote_id = vote.id),
            amends_id = coalesce(follows_id, (
                SELECT max(amended.id) FROM amendment JOIN vote AS amended ON amended.motion_id = amendment.motion_id
                WHERE amendment.vote_id = vote.id
            ))
        WHERE id IN (SELECT vote_id FROM amendment)
        """
    )


def downgrade() -> None:
    # Not in a batch: SQLite would copy the tables, and lose the triggers that guard them.
    op.drop_column("vote", "amends_id")
    op.drop_column("vote", "amendment_id")
    op.drop_column("amendment", "number")
