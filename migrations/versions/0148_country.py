"""The cluster's country, and the fees that a member list names.

The country starts empty, so that an upgrade changes neither how amounts are written nor read.
"""

import sqlalchemy as sa
from alembic import op

revision = "0148"
down_revision = "0147"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("cluster", sa.Column("country", sa.String(), nullable=False, server_default=""))
    op.add_column("import_run", sa.Column("fees", sa.String(), nullable=False, server_default="{}"))


def downgrade() -> None:
    op.execute("ALTER TABLE import_run DROP COLUMN fees")
    op.execute("ALTER TABLE cluster DROP COLUMN country")
