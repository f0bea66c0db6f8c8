"""A review is a list of letters, and its days start when the department is told."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0152"
down_revision = "0151"
branch_labels = None
depends_on = None

ADDED = (
    "told_to",
    "told_by",
    "silence_agrees",
    "extra_days",
    "effective_at",
    "certified_up_to",
    "has_own_certificate",
)
# A remark was the only place for a condition, so each is shown as one.
KIND = "CASE WHEN answer = 'objected' THEN 'objects' WHEN remark <> '' THEN 'conditions' ELSE 'agrees' END"
SAID = f"""
    SELECT review_id AS line_id, asked_at AS at, asked_by AS writer, 'asks' AS kind, question AS words, '' AS more,
        CAST(NULL AS VARCHAR) AS ground, 'paused' AS effect, 1 AS step
    FROM review_pause
    UNION ALL
    SELECT review_id, answered_at, answered_by, 'replies', reply, '', NULL, 'noted', 2
    FROM review_pause WHERE answered_at IS NOT NULL
    UNION ALL
    SELECT id, answered_at, answered_by, {KIND}, remedy, remark, ground,
        CASE WHEN answer = 'objected' THEN 'blocked' ELSE 'agreed' END, 3
    FROM review WHERE answer IS NOT NULL
    UNION ALL
    SELECT review_id, at, "by", {KIND}, remark, '', ground, 'noted', 4
    FROM late_reaction
    ORDER BY at, step, line_id
"""  # noqa: S608 - constants only
FIRST_LINES = "SELECT id, min(id) OVER (PARTITION BY decision_id, department_id) FROM review"


def upgrade() -> None:
    op.add_column("department", sa.Column("silence_agrees", sa.Boolean(), nullable=False, server_default=sa.true()))
    with op.batch_alter_table("review") as batch:
        batch.alter_column("notified_at", existing_type=Instant(), nullable=True)
        batch.alter_column("ends_at", existing_type=Instant(), nullable=True)
        batch.drop_constraint(op.f("ck_review_ground"), type_="check")
        batch.create_check_constraint(op.f("ck_review_remedy"), "answer <> 'objected' OR remedy <> ''")
        batch.add_column(sa.Column("told_to", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("told_by", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("silence_agrees", sa.Boolean(), nullable=False, server_default=sa.true()))
        batch.add_column(sa.Column("extra_days", sa.Integer(), nullable=False, server_default="0"))
        batch.add_column(sa.Column("effective_at", Instant()))
        batch.add_column(sa.Column("certified_up_to", sa.Integer()))
        batch.add_column(sa.Column("has_own_certificate", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.create_table(
        "review_suspension",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("review_id", sa.Integer(), sa.ForeignKey("review.id"), nullable=False, index=True),
        sa.Column("from_at", Instant(), nullable=False),
        sa.Column("lifted_at", Instant()),
    )
    letters = op.create_table(
        "review_letter",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("review_id", sa.Integer(), sa.ForeignKey("review.id"), nullable=False, index=True),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("text", sa.String(), nullable=False),
        sa.Column("ground", sa.String(32)),
        sa.Column("reference", sa.String(), nullable=False, server_default=""),
        sa.Column("dated_on", sa.Date()),
        sa.Column("at", Instant(), nullable=False),
        sa.Column("by", sa.String(), nullable=False),
        sa.Column("by_id", sa.Integer()),
        sa.Column("checked_at", Instant()),
        sa.Column("checked_by", sa.String(), nullable=False, server_default=""),
        sa.Column("undo_asked_by_id", sa.Integer()),
        sa.Column("undo_asked_by", sa.String(), nullable=False, server_default=""),
        sa.Column("undone_at", Instant()),
        sa.Column("undone_by", sa.String(), nullable=False, server_default=""),
    )
    parts = op.create_table(
        "review_letter_part",
        sa.Column("letter_id", sa.Integer(), sa.ForeignKey("review_letter.id"), primary_key=True),
        sa.Column("review_id", sa.Integer(), sa.ForeignKey("review.id"), primary_key=True, index=True),
        sa.Column("named", sa.Boolean(), nullable=False),
        sa.Column("effect", sa.String(32), nullable=False),
    )
    with op.batch_alter_table("review_pause") as batch:
        batch.add_column(sa.Column("reply_id", sa.Integer()))
        batch.create_foreign_key("fk_review_pause_reply_id_review_letter", "review_letter", ["reply_id"], ["id"])
    _list_as_letters(letters, parts)
    op.execute(
        "UPDATE review SET has_own_certificate = TRUE WHERE answer = 'no_objection' OR deeming_recorded_at IS NOT NULL"
    )
    # The upgrade itself issues the certificates that these jobs were waiting to issue.
    op.execute("DELETE FROM job WHERE kind = 'reviews.fix_certificate' AND done_at IS NULL")


def _list_as_letters(letters: sa.Table, parts: sa.Table) -> None:
    """Copy each stored question, reply, answer and late answer into a letter about its one line."""
    connection = op.get_bind()
    first_lines = dict(connection.execute(sa.text(FIRST_LINES)).all())
    for said in connection.execute(sa.text(SAID).columns(at=Instant())).all():
        letter = letters.insert().values(
            review_id=first_lines[said.line_id],
            kind=said.kind,
            text=f"{said.words}\n\n{said.more}".strip(),
            ground=said.ground,
            at=said.at,
            by=said.writer,
        )
        letter_id = connection.scalar(letter.returning(letters.c.id))
        part = parts.insert().values(letter_id=letter_id, review_id=said.line_id, named=True, effect=said.effect)
        connection.execute(part)


def downgrade() -> None:
    with op.batch_alter_table("review_pause") as batch:
        batch.drop_constraint("fk_review_pause_reply_id_review_letter", type_="foreignkey")
        batch.drop_column("reply_id")
    op.drop_table("review_letter_part")
    op.drop_table("review_letter")
    op.drop_table("review_suspension")
    with op.batch_alter_table("review") as batch:
        for name in ADDED:
            batch.drop_column(name)
        batch.drop_constraint(op.f("ck_review_remedy"), type_="check")
        batch.create_check_constraint(
            op.f("ck_review_ground"), "answer <> 'objected' OR (ground IS NOT NULL AND remedy <> '')"
        )
        batch.alter_column("notified_at", existing_type=Instant(), nullable=False)
        batch.alter_column("ends_at", existing_type=Instant(), nullable=False)
    op.drop_column("department", "silence_agrees")
