"""What each member was last told of its vote. It starts empty, so that nobody hears of an old suspension."""

import sqlalchemy as sa
from alembic import op

revision = "0087"
down_revision = "0086"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "told_vote",
        sa.Column("member_id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("has_vote", sa.Boolean(), nullable=False),
        sa.Column("announced_on", sa.Date(), nullable=True),
        sa.Column("announced_vote", sa.Boolean(), nullable=True),
        sa.ForeignKeyConstraint(["member_id"], ["member.id"], name=op.f("fk_told_vote_member_id_member")),
        sa.PrimaryKeyConstraint("member_id", name=op.f("pk_told_vote")),
    )


def downgrade() -> None:
    op.drop_table("told_vote")
