"""The postal address of a complainant who has no account."""

import sqlalchemy as sa
from alembic import op

revision = "0169"
down_revision = "0168"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("conduct_case", sa.Column("postal_address", sa.String()))


def downgrade() -> None:
    op.drop_column("conduct_case", "postal_address")
