"""The seat that somebody on an attendance list votes in, which may change while the meeting runs."""

import sqlalchemy as sa
from alembic import op

revision = "0133"
down_revision = "0132"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("attendance", sa.Column("voting_seat_id", sa.Integer(), nullable=True))
    op.execute("UPDATE attendance SET voting_seat_id = seat_id WHERE seat_id IS NOT NULL")
    op.create_index("ix_attendance_voting_seat", "attendance", ["voting_seat_id", "meeting_id"])


def downgrade() -> None:
    op.drop_index("ix_attendance_voting_seat", table_name="attendance")
    op.drop_column("attendance", "voting_seat_id")
