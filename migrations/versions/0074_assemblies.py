"""Several votes under an item, the second call of a meeting, days of notice of a body, demands for an assembly."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0074"
down_revision = "0073"
branch_labels = None
depends_on = None

COUNTED = ("quorum", "expected")
"""Counted when they are asked for from now on."""


def _added() -> list[tuple[str, sa.Column]]:
    return [
        ("body", sa.Column("notice_days", sa.Integer(), nullable=False, server_default="7")),
        ("body", sa.Column("demand_percent", sa.Integer(), nullable=False, server_default="20")),
        ("meeting", sa.Column("notice_days", sa.Integer())),
        ("meeting", sa.Column("unreached", sa.String(), nullable=False, server_default="")),
        ("meeting", sa.Column("second_call_after", sa.Integer())),
        ("meeting", sa.Column("second_call_at", Instant())),
        ("meeting", sa.Column("current_item_id", sa.Integer())),
        ("meeting", sa.Column("sealed_facts", sa.String())),
        ("agenda_item", sa.Column("released_words", sa.String(), nullable=False, server_default="")),
        ("item_proposal", sa.Column("demands", sa.Boolean(), nullable=False, server_default=sa.false())),
    ]


def upgrade() -> None:
    """``agenda_item.vote_id`` stays: the hashes of sealed minutes are made of it."""
    for table, column in _added():
        op.add_column(table, column)
    for name in COUNTED:
        op.drop_column("meeting", name)
    op.create_table(
        "item_vote",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("item_id", sa.Integer(), nullable=False),
        sa.Column("vote_id", sa.Integer(), nullable=False),
        sa.Column("position", sa.Integer(), nullable=False),
        sa.Column("moved", sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(["item_id"], ["agenda_item.id"], name="fk_item_vote_item_id_agenda_item"),
        sa.ForeignKeyConstraint(["vote_id"], ["vote.id"], name="fk_item_vote_vote_id_vote"),
        sa.PrimaryKeyConstraint("id", name="pk_item_vote"),
    )
    op.create_index("ix_item_vote_item_id", "item_vote", ["item_id"])
    op.create_index("ix_item_vote_vote_id", "item_vote", ["vote_id"])
    op.execute(
        """
        INSERT INTO item_vote (item_id, vote_id, position, moved)
        SELECT id, vote_id, 1, (outcome IS NOT NULL OR meeting_id IN (SELECT id FROM meeting WHERE cancelled_at IS NOT NULL))
            AND EXISTS (SELECT 1 FROM agenda_item AS later WHERE later.vote_id = item.vote_id AND later.id > item.id)
        FROM agenda_item AS item WHERE vote_id IS NOT NULL ORDER BY id
        """
    )
    op.create_table(
        "demand",
        sa.Column("proposal_id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("member_id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("by", sa.String(), nullable=False),
        sa.Column("at", Instant(), nullable=False),
        sa.ForeignKeyConstraint(["proposal_id"], ["item_proposal.id"], name="fk_demand_proposal_id_item_proposal"),
        sa.ForeignKeyConstraint(["member_id"], ["member.id"], name="fk_demand_member_id_member"),
        sa.PrimaryKeyConstraint("proposal_id", "member_id", name="pk_demand"),
    )


def downgrade() -> None:
    """An item keeps its last vote."""
    op.execute("UPDATE agenda_item SET vote_id = (SELECT MAX(vote_id) FROM item_vote WHERE item_id = agenda_item.id)")
    op.drop_table("demand")
    op.drop_table("item_vote")
    for name in COUNTED:
        op.add_column("meeting", sa.Column(name, sa.String(), nullable=False, server_default="[]"))
    for table, column in _added():
        op.drop_column(table, column.name)
