"""The secretariat's notes on a member."""

import sqlalchemy as sa
from alembic import op

revision = "0173"
down_revision = "0172"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("member", sa.Column("notes", sa.String(), nullable=False, server_default=""))


def downgrade() -> None:
    op.drop_column("member", "notes")
