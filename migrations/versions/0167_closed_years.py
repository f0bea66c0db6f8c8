"""The figures of a year's accounts, as they were at its closing. Years that are closed already get none."""

import sqlalchemy as sa
from alembic import op

revision = "0167"
down_revision = "0166"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "closed_year",
        sa.Column("closing_id", sa.Integer(), sa.ForeignKey("closing.id"), primary_key=True, autoincrement=False),
        sa.Column("year", sa.Integer(), primary_key=True, autoincrement=False),
        sa.Column("figures", sa.String(), nullable=False),
    )


def downgrade() -> None:
    op.drop_table("closed_year")
