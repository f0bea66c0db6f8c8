"""A mail keeps the parts of which it is made. One that waits already has none, and goes out as paragraphs."""

import sqlalchemy as sa
from alembic import op

revision = "0082"
down_revision = "0081"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("mail", sa.Column("layout", sa.String(), nullable=False, server_default=""))


def downgrade() -> None:
    op.drop_column("mail", "layout")
