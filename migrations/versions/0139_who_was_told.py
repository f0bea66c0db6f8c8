"""Who was told of a meeting or a vote; notice by post; a vote that ends a day after all have voted."""

# ruff: noqa: S608 - the statements are put together from constants

from datetime import UTC

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0139"
down_revision = "0138"
branch_labels = None
depends_on = None

UNLESS_ASKED = "replace(OLD.terms, '\"ends_early\"', '') = OLD.terms"
OR_ONCE = (
    f"{UNLESS_ASKED} AND (replace(OLD.terms, '\"ends_day_after\"', '') = OLD.terms "
    "OR OLD.completed_at IS NOT NULL OR NEW.completed_at IS NULL)"
)


def _added() -> list[tuple[str, sa.Column]]:
    return [
        ("mail", sa.Column("premise", sa.String(), nullable=False, server_default="")),
        ("vote", sa.Column("completed_at", Instant())),
        ("meeting", sa.Column("posted_on", sa.Date())),
        ("meeting", sa.Column("posted_how", sa.String(), nullable=False, server_default="")),
        ("meeting", sa.Column("posted_with_votes", sa.Boolean(), nullable=False, server_default=sa.false())),
    ]


def upgrade() -> None:
    for table, column in _added():
        op.add_column(table, column)
    op.create_table(
        "notice_party",
        sa.Column("topic", sa.String(), nullable=False),
        sa.Column("party", sa.String(), nullable=False),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("owed_since", Instant(), nullable=False),
        sa.PrimaryKeyConstraint("topic", "party", name=op.f("pk_notice_party")),
    )
    op.create_table(
        "notice_mail",
        sa.Column("topic", sa.String(), nullable=False),
        sa.Column("party", sa.String(), nullable=False),
        sa.Column("mail_key", sa.String(), nullable=False),
        sa.PrimaryKeyConstraint("topic", "party", "mail_key", name=op.f("pk_notice_mail")),
    )
    _reword_guard(UNLESS_ASKED, OR_ONCE)
    _record_running_notices()
    _give_premises()


def downgrade() -> None:
    _reword_guard(OR_ONCE, UNLESS_ASKED)
    op.execute("DELETE FROM vote_reminder WHERE stage NOT IN ('opened', 'three_days', 'last_day')")
    op.drop_table("notice_mail")
    op.drop_table("notice_party")
    for table, column in _added():
        op.drop_column(table, column.name)


def _reword_guard(old: str, new: str) -> None:
    """Change one condition of the trigger that keeps opened votes frozen."""
    bind = op.get_bind()
    if bind.dialect.name == "sqlite":
        guard = bind.scalar(sa.text("SELECT sql FROM sqlite_master WHERE name = 'vote_frozen_update'"))
        op.execute("DROP TRIGGER vote_frozen_update")
    else:
        guard = bind.scalar(sa.text("SELECT pg_get_functiondef('govern_vote_frozen'::regproc)"))
    op.execute(guard.replace(old, new))


def _record_running_notices() -> None:
    """Begin the record for undeclared votes and draft minutes, with the parties whose mails can be found."""
    party = "COALESCE('seat:' || line.seat_id, 'member:' || line.member_id)"
    calls = f"""
        SELECT 'vote-call:' || vote.id AS topic, {party} AS party, line.label AS name,
            vote.opens_at AS owed_since, mail.key AS mail_key
        FROM vote
        JOIN mail ON mail.key LIKE 'vote-' || vote.id || '-opened-%'
        JOIN elector AS line ON line.vote_id = vote.id AND mail.key LIKE '%-' || line.id || '-' || mail.user_id
        WHERE vote.declared_at IS NULL AND vote.withdrawn_at IS NULL
    """
    # The key of a notice has the number of late notices before the user, and that is 0 at the call.
    notices = f"""
        SELECT 'meeting:' || meeting.id AS topic, {party} AS party, line.organisation AS name,
            meeting.called_at AS owed_since, mail.key AS mail_key
        FROM meeting
        JOIN attendance AS line ON line.meeting_id = meeting.id
        JOIN mail ON mail.user_id = line.user_id
            AND mail.key LIKE 'meeting-called:' || meeting.id || ':%:' || '0:' || line.user_id
        WHERE meeting.circulated_at IS NULL AND meeting.approved_at IS NULL
            AND meeting.moves = meeting.same_day_moves AND {party} IS NOT NULL
    """
    for found in (calls, notices):
        op.execute(f"INSERT INTO notice_mail SELECT DISTINCT topic, party, mail_key FROM ({found}) AS found")
        op.execute(
            "INSERT INTO notice_party SELECT topic, party, MIN(name), MIN(owed_since) "
            f"FROM ({found}) AS found GROUP BY topic, party"
        )


def _give_premises() -> None:
    """Keep the calls and notices that are waiting now from going out after their vote or meeting."""
    bind = op.get_bind()
    give = sa.text("UPDATE mail SET premise = :premise WHERE sent_at IS NULL AND key LIKE :keys")
    votes = sa.text("SELECT id, closes_at FROM vote WHERE closes_at IS NOT NULL AND room IS NULL")
    for vote in bind.execute(votes.columns(closes_at=Instant())).all():
        premise = f"vote:{vote.id}:open until {vote.closes_at.astimezone(UTC):%Y%m%d%H%M%S}"
        for stage in ("opened", "three_days", "last_day"):
            bind.execute(give, {"premise": premise, "keys": f"vote-{vote.id}-{stage}-%"})
    for meeting in bind.execute(sa.text("SELECT id, moves FROM meeting")).all():
        premise = f"meeting:{meeting.id}:called, {meeting.moves} moves"
        for kind in ("called", "moved"):
            bind.execute(give, {"premise": premise, "keys": f"meeting-{kind}:{meeting.id}:%"})
