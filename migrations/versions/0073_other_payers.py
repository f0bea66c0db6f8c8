"""Payers of budget lines that are no departments."""

import sqlalchemy as sa
from alembic import op

revision = "0073"
down_revision = "0072"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Until now everybody who paid was a public body that reviews."""
    for name in ("reviews", "public"):
        op.add_column("department", sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.true()))


def downgrade() -> None:
    """Other payers become departments."""
    for name in ("reviews", "public"):
        op.drop_column("department", name)
