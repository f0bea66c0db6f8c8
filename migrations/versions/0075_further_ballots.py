"""Run-offs, elections counted in the room, declined seats; a vote may end when all have voted."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0075"
down_revision = "0074"
branch_labels = None
depends_on = None

EARLIER = "NEW.closes_at < OLD.closes_at AND OLD.room IS NULL"
UNLESS_ASKED = f"{EARLIER} AND replace(OLD.terms, '\"ends_early\"', '') = OLD.terms"


def _added() -> list[tuple[str, sa.Column]]:
    return [
        ("contest", sa.Column("follows", sa.String(), nullable=False, server_default="")),
        ("contest", sa.Column("counted", sa.String(), nullable=False, server_default="")),
        ("contest_option", sa.Column("declined_at", Instant())),
        ("contest_option", sa.Column("successor", sa.String(), nullable=False, server_default="")),
    ]


def upgrade() -> None:
    for table, column in _added():
        op.add_column(table, column)
    _reword_guard(EARLIER, UNLESS_ASKED)


def downgrade() -> None:
    _reword_guard(UNLESS_ASKED, EARLIER)
    for table, column in _added():
        op.drop_column(table, column.name)


def _reword_guard(old: str, new: str) -> None:
    """Change one condition of the trigger that keeps opened votes frozen."""
    bind = op.get_bind()
    if bind.dialect.name == "sqlite":
        guard = bind.scalar(sa.text("SELECT sql FROM sqlite_master WHERE name = 'vote_frozen_update'"))
        op.execute("DROP TRIGGER vote_frozen_update")
    else:
        guard = bind.scalar(sa.text("SELECT pg_get_functiondef('govern_vote_frozen'::regproc)"))
    op.execute(guard.replace(old, new))
