"""Figures, categories and voting weights that change during a year. What is stored holds for all of it."""

import sqlalchemy as sa
from alembic import op

revision = "0171"
down_revision = "0170"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "category_assignment",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("member_id", sa.Integer(), sa.ForeignKey("member.id"), nullable=False),
        sa.Column("category_id", sa.Integer(), sa.ForeignKey("category.id"), nullable=False),
        sa.Column("valid_from", sa.Date(), nullable=False),
    )
    op.create_index("ix_category_assignment_member", "category_assignment", ["member_id", "valid_from"], unique=True)
    op.create_table(
        "former_figure",
        sa.Column("member_id", sa.Integer(), sa.ForeignKey("member.id"), primary_key=True, autoincrement=False),
        sa.Column("unit", sa.String(), primary_key=True),
        sa.Column("until_on", sa.Date(), primary_key=True),
        sa.Column("value", sa.String(), nullable=False),
    )
    op.add_column("unit_declaration", sa.Column("valid_from", sa.Date()))
    op.add_column("assessment_votes", sa.Column("earlier", sa.String()))


def downgrade() -> None:
    op.drop_column("assessment_votes", "earlier")
    op.drop_column("unit_declaration", "valid_from")
    op.drop_table("former_figure")
    op.drop_table("category_assignment")
