"""A rescue can give somebody another email address. Those that are stored remove the second step."""

import sqlalchemy as sa
from alembic import op

revision = "0174"
down_revision = "0173"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("rescue", sa.Column("new_email", sa.String(), nullable=False, server_default=""))


def downgrade() -> None:
    # Without the column, such a request would remove the second step.
    op.execute("DELETE FROM rescue WHERE new_email != ''")
    op.drop_column("rescue", "new_email")
