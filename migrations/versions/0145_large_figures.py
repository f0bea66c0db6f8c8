"""Room for a turnover among the figures that members and applicants declare."""

import sqlalchemy as sa
from alembic import op

revision = "0145"
down_revision = "0144"
branch_labels = None
depends_on = None


def upgrade() -> None:
    _set_type(sa.BigInteger())


def downgrade() -> None:
    _set_type(sa.Integer())


def _set_type(kind: sa.Integer) -> None:
    # SQLite's integers have 64 bits already.
    if op.get_bind().dialect.name == "postgresql":
        op.alter_column("unit_report", "units", type_=kind)
        op.alter_column("application", "units", type_=kind)
