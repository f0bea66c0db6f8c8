"""The rows that an import of past payments left out."""

import sqlalchemy as sa
from alembic import op

revision = "0071"
down_revision = "0070"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Earlier imports did not keep them."""
    op.add_column("past_import", sa.Column("refused_rows", sa.String(), nullable=False, server_default="[]"))


def downgrade() -> None:
    """Without them."""
    op.drop_column("past_import", "refused_rows")
