"""When the secretariat accepted an entry of common ownership."""

import sqlalchemy as sa
from alembic import op

revision = "0126"
down_revision = "0125"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("interest", sa.Column("accepted_at", sa.DateTime(timezone=True), nullable=True))


def downgrade() -> None:
    # The earlier version cannot read a kind that it does not know.
    op.execute("UPDATE interest SET kind = 'other' WHERE kind = 'ownership'")
    op.drop_column("interest", "accepted_at")
