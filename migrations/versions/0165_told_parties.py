"""Who was told of a case, and letters that the secretariat entered. Earlier rows get NULL, so their hashes hold."""

import sqlalchemy as sa
from alembic import op

revision = "0165"
down_revision = "0164"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "conduct_notice",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("entry_id", sa.Integer(), sa.ForeignKey("conduct_entry.id"), nullable=False, index=True),
        sa.Column("side", sa.String(32), nullable=False),
        sa.Column("occasion", sa.String(32), nullable=False),
        sa.Column("reach", sa.String(32), nullable=False),
        sa.Column("told_on", sa.Date()),
    )
    op.add_column("conduct_entry", sa.Column("entered_by", sa.String()))
    op.add_column("conduct_entry", sa.Column("dated_on", sa.Date()))
    op.add_column("conduct_ruling", sa.Column("told_how", sa.String()))
    op.add_column("conduct_ruling", sa.Column("days_served", sa.Integer()))


def downgrade() -> None:
    op.drop_column("conduct_ruling", "days_served")
    op.drop_column("conduct_ruling", "told_how")
    op.drop_column("conduct_entry", "dated_on")
    op.drop_column("conduct_entry", "entered_by")
    op.drop_table("conduct_notice")
