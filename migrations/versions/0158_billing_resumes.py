"""Of dues by the month or quarter, only the first periods may have been billed before Govern."""

import sqlalchemy as sa
from alembic import op

revision = "0158"
down_revision = "0157"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("earlier_billing", sa.Column("resumes_on", sa.Date()))


def downgrade() -> None:
    op.drop_column("earlier_billing", "resumes_on")
