"""Answers, evidence and confirmations can come by a member's letter, and a gap knows of an unconfirmed agreement."""

import sqlalchemy as sa
from alembic import op

revision = "0164"
down_revision = "0163"
branch_labels = None
depends_on = None

COLUMNS = (("standard_answer", "letter_id"), ("evidence", "letter_id"), ("evidence", "confirmation_letter_id"))


def upgrade() -> None:
    op.create_table(
        "standard_letter",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("member_id", sa.Integer(), sa.ForeignKey("member.id"), nullable=False, index=True),
        sa.Column("dated_on", sa.Date(), nullable=False),
        sa.Column("entered_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("entered_by", sa.String(), nullable=False),
    )
    # SQLite could no longer drop a column with a foreign key from a table that was built anew.
    for table, name in COLUMNS:
        key = f"CONSTRAINT fk_{table}_{name}_standard_letter REFERENCES standard_letter (id)"
        op.execute(f"ALTER TABLE {table} ADD COLUMN {name} INTEGER {key}")
    awaits = sa.Column("awaits_confirmation", sa.Boolean(), nullable=False, server_default=sa.false())
    op.add_column("standard_gap", awaits)


def downgrade() -> None:
    for table, name in (*COLUMNS, ("standard_gap", "awaits_confirmation")):
        op.execute(f"ALTER TABLE {table} DROP COLUMN {name}")
    op.drop_table("standard_letter")
