"""A cluster chooses the extras that its pages show."""

import sqlalchemy as sa
from alembic import op

revision = "0079"
down_revision = "0078"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("cluster", sa.Column("extras", sa.String(), nullable=False, server_default=""))


def downgrade() -> None:
    op.drop_column("cluster", "extras")
