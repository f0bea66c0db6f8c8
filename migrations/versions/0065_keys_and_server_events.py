"""The keys that the database knows, and what all its servers must know: the worker's last round, and alarms."""

import sqlalchemy as sa
from alembic import op

revision = "0065"
down_revision = "0064"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Two tables. The command that upgrades notes the keys, once it has compared them with the log."""
    op.create_table(
        "audit_key",
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("digest", sa.String(), nullable=False),
        sa.PrimaryKeyConstraint("name", name="pk_audit_key"),
    )
    op.create_table(
        "server_event",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("event", sa.String(32), nullable=False),
        sa.Column("at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("reason", sa.String(), nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_server_event"),
        sa.UniqueConstraint("event", name="uq_server_event_event"),
    )


def downgrade() -> None:
    """Without them."""
    op.drop_table("server_event")
    op.drop_table("audit_key")
