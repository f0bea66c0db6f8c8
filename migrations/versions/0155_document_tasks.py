"""A task that the secretary makes from her document is tied to its paragraph, and is no line of the minutes."""

import sqlalchemy as sa
from alembic import op

revision = "0155"
down_revision = "0154"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "document_task",
        sa.Column("task_id", sa.Integer(), sa.ForeignKey("task.id"), primary_key=True, autoincrement=False),
        sa.Column("item_id", sa.Integer(), sa.ForeignKey("agenda_item.id"), nullable=False, index=True),
        sa.Column("paragraph", sa.String(), nullable=False),
    )


def downgrade() -> None:
    op.drop_table("document_task")
