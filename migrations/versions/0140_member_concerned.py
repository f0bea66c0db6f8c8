"""The member that a motion concerns; the corrected name of a rule."""

import sqlalchemy as sa
from alembic import op

revision = "0140"
down_revision = "0139"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("rule_profile", sa.Column("corrected_name", sa.String()))
    # In plain SQL, because Alembic would rebuild the table on SQLite, and so lose its triggers.
    op.execute(
        "ALTER TABLE motion ADD COLUMN concerned_member_id INTEGER "
        "CONSTRAINT fk_motion_concerned_member_id_member REFERENCES member (id)"
    )


def downgrade() -> None:
    op.drop_column("motion", "concerned_member_id")
    op.drop_column("rule_profile", "corrected_name")
