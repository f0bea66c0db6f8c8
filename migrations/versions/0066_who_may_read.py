"""Closed items and votes, conflicts of interest off the roll and from one vote to the next, minutes without links."""

import sqlalchemy as sa
from alembic import op

revision = "0066"
down_revision = "0065"
branch_labels = None
depends_on = None

REFERENCES = (("vote", "follows_id"), ("agenda_item", "earlier_vote_id"))
MEETING = ("minuted_place", "late_notices")


def upgrade() -> None:
    """Columns are added in place: a table that SQLite copies loses its triggers."""
    op.create_table(
        "conflict",
        sa.Column("vote_id", sa.Integer(), nullable=False),
        sa.Column("member_id", sa.Integer(), nullable=False),
        sa.Column("ground", sa.String(), nullable=False),
        sa.ForeignKeyConstraint(["vote_id"], ["vote.id"], name="fk_conflict_vote_id_vote"),
        sa.ForeignKeyConstraint(["member_id"], ["member.id"], name="fk_conflict_member_id_member"),
        sa.PrimaryKeyConstraint("vote_id", "member_id", name="pk_conflict"),
    )
    for table, column in REFERENCES:
        op.add_column(table, sa.Column("confidential", sa.Boolean(), nullable=False, server_default=sa.false()))
        op.execute(
            f"ALTER TABLE {table} ADD COLUMN {column} INTEGER CONSTRAINT fk_{table}_{column}_vote REFERENCES vote (id)"
        )
    op.add_column("meeting", sa.Column("minuted_place", sa.String()))
    op.add_column("meeting", sa.Column("late_notices", sa.Integer(), nullable=False, server_default="0"))
    op.execute(
        """
        UPDATE vote SET follows_id = COALESCE(
            (SELECT earlier_id FROM vote_call WHERE vote_call.vote_id = vote.id),
            (SELECT MAX(main.id) FROM amendment JOIN vote AS main ON main.motion_id = amendment.motion_id
             WHERE amendment.vote_id = vote.id)
        ) WHERE opens_at IS NULL
        """
    )


def downgrade() -> None:
    """Without them."""
    for column in MEETING:
        op.drop_column("meeting", column)
    for table, column in REFERENCES:
        op.drop_column(table, column)
        op.drop_column(table, "confidential")
    op.drop_table("conflict")
