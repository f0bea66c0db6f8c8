"""Votes that were held on paper, and drafts of tariffs that were put to a vote."""

import sqlalchemy as sa
from alembic import op

revision = "0067"
down_revision = "0066"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """No page could put a tariff to the vote before."""
    op.add_column("tariff_draft", sa.Column("proposed_at", sa.DateTime(timezone=True), nullable=True))
    op.create_table(
        "paper_vote",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("profile_id", sa.Integer(), sa.ForeignKey("rule_profile.id"), nullable=True),
        sa.Column("tariff_draft_id", sa.Integer(), sa.ForeignKey("tariff_draft.id"), nullable=True),
        sa.Column("title", sa.String(), nullable=False),
        sa.Column("text", sa.String(), nullable=False),
        sa.Column("source", sa.String(), nullable=False),
        sa.Column("entered_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("entered_by_id", sa.Integer(), nullable=False),
        sa.Column("entered_by", sa.String(), nullable=False),
        sa.Column("settled_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("settled_by", sa.String(), nullable=False),
        sa.Column("confirmed", sa.Boolean(), nullable=False),
        sa.CheckConstraint("(profile_id IS NULL) <> (tariff_draft_id IS NULL)", name="one_thing"),
    )


def downgrade() -> None:
    """Without them."""
    op.drop_table("paper_vote")
    op.drop_column("tariff_draft", "proposed_at")
