"""Tasks without a date, for somebody outside Govern, or whose email waits for the minutes."""

import sqlalchemy as sa
from alembic import op

revision = "0135"
down_revision = "0134"
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table("task") as batch:
        batch.alter_column("due_on", existing_type=sa.Date(), nullable=True)
        batch.add_column(sa.Column("outsider", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("unannounced", sa.Boolean(), nullable=False, server_default=sa.false()))
    with op.batch_alter_table("action_item") as batch:
        batch.alter_column("due_on", existing_type=sa.Date(), nullable=True)


def downgrade() -> None:
    # The database refuses this while a task has no date. An invented one would break the seal of its minutes.
    with op.batch_alter_table("action_item") as batch:
        batch.alter_column("due_on", existing_type=sa.Date(), nullable=False)
    with op.batch_alter_table("task") as batch:
        batch.drop_column("unannounced")
        batch.drop_column("outsider")
        batch.alter_column("due_on", existing_type=sa.Date(), nullable=False)
