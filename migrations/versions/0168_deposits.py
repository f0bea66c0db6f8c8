"""How much of a bill a deposit has made a cost of an earlier year."""

import sqlalchemy as sa
from alembic import op

revision = "0168"
down_revision = "0167"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("voucher", sa.Column("deposit_minor", sa.BigInteger()))


def downgrade() -> None:
    op.drop_column("voucher", "deposit_minor")
