"""Evidence that is offered again, the day on which a side ends an agreement, and the editions that were announced."""

import sqlalchemy as sa
from alembic import op

revision = "0147"
down_revision = "0146"
branch_labels = None
depends_on = None

ENDS = ("member_ends_on", "partner_ends_on")


def upgrade() -> None:
    key = "CONSTRAINT fk_evidence_original_id_evidence REFERENCES evidence (id)"
    op.execute(f"ALTER TABLE evidence ADD COLUMN original_id INTEGER {key}")
    for name in ENDS:
        op.add_column("evidence", sa.Column(name, sa.Date()))
    op.create_table(
        "standard_announcement",
        sa.Column("key", sa.String(), nullable=False),
        sa.Column("made_on", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("key", name="pk_standard_announcement"),
    )


def downgrade() -> None:
    op.drop_table("standard_announcement")
    for name in (*ENDS, "original_id"):
        op.execute(f"ALTER TABLE evidence DROP COLUMN {name}")
