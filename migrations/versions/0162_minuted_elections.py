"""An election that was held outside Govern names its people and seats, and remembers whose terms it ended."""

import sqlalchemy as sa
from alembic import op

revision = "0162"
down_revision = "0161"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "slate_term",
        sa.Column(
            "appointment_id", sa.Integer(), sa.ForeignKey("appointment.id"), primary_key=True, autoincrement=False
        ),
        sa.Column("gave_way", sa.String(), nullable=False),
    )
    op.create_table(
        "minuted_seat",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("decided_id", sa.Integer(), sa.ForeignKey("item_decision.id"), nullable=False, index=True),
        sa.Column("seat_id", sa.Integer(), sa.ForeignKey("seat.id"), nullable=False),
        sa.Column("user_id", sa.Integer(), sa.ForeignKey("user.id"), nullable=False),
        sa.Column("first_day", sa.Date(), nullable=False),
        sa.Column("last_day", sa.Date()),
        sa.Column("appointment_id", sa.Integer(), sa.ForeignKey("appointment.id")),
    )
    op.create_table(
        "settled_election",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("decided_id", sa.Integer(), sa.ForeignKey("item_decision.id"), nullable=False, index=True),
        sa.Column("vote_id", sa.Integer(), sa.ForeignKey("vote.id"), nullable=False, index=True),
    )


def downgrade() -> None:
    op.drop_table("settled_election")
    op.drop_table("minuted_seat")
    op.drop_table("slate_term")
