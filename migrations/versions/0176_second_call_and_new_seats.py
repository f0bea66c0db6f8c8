"""Whether a meeting's second call may be stated afterwards, and which seats a written election adds."""

import sqlalchemy as sa
from alembic import op

revision = "0176"
down_revision = "0175"
branch_labels = None
depends_on = None

COLUMNS = (("meeting", "called_as_second"), ("meeting", "takes_late_second_call"), ("minuted_seat", "adds_seat"))


def upgrade() -> None:
    for table, name in COLUMNS:
        op.add_column(table, sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))
    op.execute("UPDATE meeting SET called_as_second = reconvened")
    # A body that still has its default rule has called all its meetings under it.
    op.execute(
        """
        UPDATE meeting SET takes_late_second_call = TRUE
        WHERE second_call_after = 0 AND (second_call_at IS NOT NULL OR body_id IN (
            SELECT given.body_id FROM rule_profile AS given
            WHERE given.is_default AND NOT EXISTS (
                SELECT 1 FROM rule_profile AS own
                WHERE own.body_id = given.body_id AND own.status = 'adopted' AND NOT own.is_default
                AND (own.replaces_default OR own.code = given.code)
            )
        ))
        """
    )


def downgrade() -> None:
    for table, name in reversed(COLUMNS):
        op.drop_column(table, name)
