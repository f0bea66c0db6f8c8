"""The members that lack an agreement, and the target and budget line of a goal."""

import sqlalchemy as sa
from alembic import op

revision = "0125"
down_revision = "0124"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "standard_gap",
        sa.Column("member_id", sa.Integer(), sa.ForeignKey("member.id"), primary_key=True),
        sa.Column("standard_id", sa.Integer(), sa.ForeignKey("standard.id"), primary_key=True),
        sa.Column("code", sa.String(), primary_key=True),
        sa.Column("since", sa.Date(), nullable=False),
    )
    op.add_column("goal", sa.Column("target", sa.String(), nullable=False, server_default=""))
    op.add_column("goal", sa.Column("budget_line", sa.String(), nullable=False, server_default=""))


def downgrade() -> None:
    op.drop_column("goal", "budget_line")
    op.drop_column("goal", "target")
    op.drop_table("standard_gap")
