"""Messages to members and bodies; who wants a weekly summary."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0080"
down_revision = "0079"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "circular",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("body_id", sa.Integer(), nullable=False),
        sa.Column("subject", sa.String(), nullable=False),
        sa.Column("text", sa.String(), nullable=False),
        sa.Column("release_reason", sa.String(), nullable=False),
        sa.Column("sent_at", Instant(), nullable=False),
        sa.Column("sent_by", sa.String(), nullable=False),
        sa.ForeignKeyConstraint(["body_id"], ["body.id"], name=op.f("fk_circular_body_id_body")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_circular")),
    )
    op.create_table(
        "summary_reader",
        sa.Column("user_id", sa.Integer(), autoincrement=False, nullable=False),
        sa.ForeignKeyConstraint(["user_id"], ["user.id"], name=op.f("fk_summary_reader_user_id_user")),
        sa.PrimaryKeyConstraint("user_id", name=op.f("pk_summary_reader")),
    )


def downgrade() -> None:
    op.drop_table("summary_reader")
    op.drop_table("circular")
