"""A proxy can be held by anybody on the attendance list, and be entered after its meeting."""

import sqlalchemy as sa
from alembic import op

revision = "0163"
down_revision = "0162"
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table("proxy") as batch:
        batch.alter_column("holder_id", existing_type=sa.Integer(), nullable=True)
        batch.add_column(sa.Column("line_id", sa.Integer()))
        batch.add_column(sa.Column("from_opening", sa.Boolean(), nullable=False, server_default=sa.false()))


def downgrade() -> None:
    with op.batch_alter_table("proxy") as batch:
        batch.drop_column("from_opening")
        batch.drop_column("line_id")
        batch.alter_column("holder_id", existing_type=sa.Integer(), nullable=False)
