"""Corrections of elected terms that wait for a second person."""

import sqlalchemy as sa
from alembic import op

revision = "0109"
down_revision = "0108"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "term_request",
        sa.Column(
            "appointment_id", sa.Integer(), sa.ForeignKey("appointment.id"), primary_key=True, autoincrement=False
        ),
        sa.Column("term_was", sa.String(), nullable=False),
        sa.Column("first_day", sa.Date(), nullable=False),
        sa.Column("last_day", sa.Date(), nullable=True),
        sa.Column("reason", sa.String(), nullable=False),
        sa.Column("asked_by_id", sa.Integer(), sa.ForeignKey("user.id"), nullable=False),
    )


def downgrade() -> None:
    op.drop_table("term_request")
