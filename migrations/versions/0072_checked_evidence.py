"""Verdicts on evidence and requests, who gives them, and the edition that evidence was handed in for."""

import sqlalchemy as sa
from alembic import op

revision = "0072"
down_revision = "0071"
branch_labels = None
depends_on = None

CHECKED = ("standard_answer", "evidence")
KEYS = (
    ("evidence", "lapse_told_to", "member"),
    ("evidence_clause", "edition_id", "standard_edition"),
    ("standard", "checker_id", "user"),
)


def upgrade() -> None:
    """Nothing is accepted yet. Editions that were moved or adopted keep the answers that were given to their words."""
    for table in CHECKED:
        op.add_column(table, sa.Column("verdict", sa.String(32)))
        op.add_column(table, sa.Column("checked_at", sa.DateTime(timezone=True)))
        for name in ("checked_by", "check_note"):
            op.add_column(table, sa.Column(name, sa.String(), nullable=False, server_default=""))
    for table, name, target in KEYS:
        key = f'CONSTRAINT fk_{table}_{name}_{target} REFERENCES "{target}" (id)'
        op.execute(f"ALTER TABLE {table} ADD COLUMN {name} INTEGER {key}")
    op.add_column(
        "standard_edition", sa.Column("asks_by_words", sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.execute("UPDATE standard_edition SET asks_by_words = (motion_id IS NOT NULL OR adopted_on IS NOT NULL)")
    _index_members("words_hash")
    op.create_index(
        "ix_standard_answer_question", "standard_answer", ["choice", "standard_id", "member_id", "words_hash"]
    )


def downgrade() -> None:
    """ "Does not apply to us" becomes a dissent."""
    op.drop_index("ix_standard_answer_question", table_name="standard_answer")
    _index_members("code")
    op.execute("UPDATE standard_answer SET choice = 'dissent' WHERE choice = 'exempt'")
    op.drop_column("standard_edition", "asks_by_words")
    for table, name, _target in KEYS:
        op.execute(f"ALTER TABLE {table} DROP COLUMN {name}")
    for table in CHECKED:
        for name in ("verdict", "checked_at", "checked_by", "check_note"):
            op.drop_column(table, name)


def _index_members(last: str) -> None:
    op.drop_index("ix_standard_answer_member", table_name="standard_answer")
    op.create_index("ix_standard_answer_member", "standard_answer", ["member_id", "standard_id", last])
