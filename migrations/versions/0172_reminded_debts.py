"""A debt costs the vote only after a reminder: what notices name, and how the days before this rule are kept."""

import sqlalchemy as sa
from alembic import op

revision = "0172"
down_revision = "0171"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "dunning_mention",
        sa.Column("notice_id", sa.Integer(), nullable=False),
        sa.Column("instalment_id", sa.Integer(), nullable=False),
        _refer("dunning_mention", "notice_id", "dunning_notice"),
        _refer("dunning_mention", "instalment_id", "instalment"),
        sa.PrimaryKeyConstraint("notice_id", "instalment_id", name=op.f("pk_dunning_mention")),
    )
    op.create_table(
        "told_suspension",
        sa.Column("member_id", sa.Integer(), nullable=False),
        sa.Column("instalment_id", sa.Integer(), nullable=False),
        sa.Column("reminded_on", sa.Date(), nullable=False),
        _refer("told_suspension", "member_id", "member"),
        _refer("told_suspension", "instalment_id", "instalment"),
        sa.PrimaryKeyConstraint("member_id", "instalment_id", name=op.f("pk_told_suspension")),
    )
    op.create_table(
        "reminder_rule_start",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("first_on", sa.Date()),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_reminder_rule_start")),
    )
    op.execute("INSERT INTO reminder_rule_start (id) SELECT 1 WHERE EXISTS (SELECT 1 FROM instalment)")
    _link_old_emails()


def _refer(table: str, column: str, other: str) -> sa.ForeignKeyConstraint:
    return sa.ForeignKeyConstraint([column], [f"{other}.id"], name=op.f(f"fk_{table}_{column}_{other}"))


def _link_old_emails() -> None:
    """Note which emails carried the reminders that are older than that record, so that those that left count."""
    link = """
        INSERT INTO notice_mail (topic, party, mail_key)
        SELECT :topic || CAST(notice.id AS VARCHAR), :party || CAST(notice.member_id AS VARCHAR), mail.key
        FROM mail JOIN dunning_notice AS notice ON mail.key LIKE :start || CAST(notice.id AS VARCHAR) || :rest
        WHERE mail.key LIKE :any AND mail.key NOT IN (SELECT mail_key FROM notice_mail)
    """
    words = {"topic": "reminder:", "party": "member:", "start": "dunning:", "rest": ":%", "any": "dunning:%"}
    op.execute(sa.text(link).bindparams(**words))


def downgrade() -> None:
    op.drop_table("reminder_rule_start")
    op.drop_table("told_suspension")
    op.drop_table("dunning_mention")
