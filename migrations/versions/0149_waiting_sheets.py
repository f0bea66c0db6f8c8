"""The sheet of a budget that somebody is correcting."""

import sqlalchemy as sa
from alembic import op

revision = "0149"
down_revision = "0148"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "budget_sheet",
        sa.Column("user_id", sa.Integer(), nullable=False),
        sa.Column("address", sa.String(), nullable=False),
        sa.Column("fields", sa.String(), nullable=False),
        sa.ForeignKeyConstraint(["user_id"], ["user.id"], name="fk_budget_sheet_user_id_user", ondelete="CASCADE"),
        sa.PrimaryKeyConstraint("user_id", "address", name="pk_budget_sheet"),
    )


def downgrade() -> None:
    op.drop_table("budget_sheet")
