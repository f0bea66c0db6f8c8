"""Conflicts of interest that were entered by hand and told before the vote opened."""

import sqlalchemy as sa
from alembic import op

revision = "0088"
down_revision = "0087"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "told_recusal",
        sa.Column("vote_id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("code", sa.String(), nullable=False),
        sa.Column("member_id", sa.Integer(), nullable=True),
        sa.Column("seat_id", sa.Integer(), nullable=True),
        sa.Column("ground", sa.String(), nullable=False),
        sa.ForeignKeyConstraint(["member_id"], ["member.id"], name=op.f("fk_told_recusal_member_id_member")),
        sa.ForeignKeyConstraint(["seat_id"], ["seat.id"], name=op.f("fk_told_recusal_seat_id_seat")),
        sa.ForeignKeyConstraint(["vote_id"], ["vote.id"], name=op.f("fk_told_recusal_vote_id_vote")),
        sa.PrimaryKeyConstraint("vote_id", "code", name=op.f("pk_told_recusal")),
    )


def downgrade() -> None:
    op.drop_table("told_recusal")
