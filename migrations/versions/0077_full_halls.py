"""A ballot finds its voter in the register without reading all of it."""

from alembic import op

revision = "0077"
down_revision = "0076"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_index("ix_attendance_member", "attendance", ["member_id", "meeting_id"])
    op.create_index("ix_attendance_seat", "attendance", ["seat_id", "meeting_id"])


def downgrade() -> None:
    op.drop_index("ix_attendance_seat", table_name="attendance")
    op.drop_index("ix_attendance_member", table_name="attendance")
