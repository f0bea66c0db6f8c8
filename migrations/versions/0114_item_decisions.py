"""Decisions that are written under an agenda item."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0114"
down_revision = "0113"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "item_decision",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("item_id", sa.Integer(), sa.ForeignKey("agenda_item.id"), nullable=False, index=True),
        sa.Column("title", sa.String(), nullable=False),
        sa.Column("text", sa.String(), nullable=False),
        sa.Column("mover", sa.String(), nullable=False),
        sa.Column("stated", sa.String(), nullable=False),
        sa.Column("inquorate", sa.Boolean(), nullable=False),
        sa.Column("profile_id", sa.Integer(), sa.ForeignKey("rule_profile.id"), nullable=False),
        sa.Column("vote_id", sa.Integer(), sa.ForeignKey("vote.id"), nullable=True, unique=True),
        sa.Column("writers", sa.String(), nullable=False),
        sa.Column("written_by_id", sa.Integer(), nullable=False),
        sa.Column("written_by", sa.String(), nullable=False),
        sa.Column("written_at", Instant(), nullable=False),
        sa.Column("decision_id", sa.Integer(), sa.ForeignKey("decision.id"), nullable=True, index=True),
        sa.Column("asked", sa.String(), nullable=False),
        sa.Column("attended", sa.String(), nullable=False),
    )


def downgrade() -> None:
    op.drop_table("item_decision")
