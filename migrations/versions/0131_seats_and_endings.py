"""What a seat is on any day, and how an appointment ended. Nobody's rights change."""

import re

import sqlalchemy as sa
from alembic import op

revision = "0131"
down_revision = "0130"
branch_labels = None
depends_on = None

# The names that counted as offices until now.
OFFICE = re.compile(
    r"\b(chair(man|woman|person)?|president[ea]?|vice|treasurer|tesoureir[oa]|secretary|secretári[oa])\b", re.IGNORECASE
)
SEAT_FLAGS = ("is_office", "abolished", "unchecked")


def upgrade() -> None:
    for name in SEAT_FLAGS:
        op.add_column("seat", sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))
    seat = sa.table("seat", sa.column("id"), sa.column("label"), sa.column("is_office"), sa.column("unchecked"))
    labels = op.get_bind().execute(sa.select(seat.c.id, seat.c.label))
    offices = [seat_id for seat_id, label in labels if OFFICE.search(label)]
    op.execute(seat.update().values(is_office=seat.c.id.in_(offices), unchecked=sa.true()))

    op.add_column("appointment", sa.Column("ending", sa.String(32), nullable=True))
    op.add_column("appointment", sa.Column("relieves_id", sa.Integer(), nullable=True))
    op.add_column("appointment", sa.Column("inherits", sa.String(), nullable=False, server_default=""))
    op.execute("UPDATE appointment SET ending = 'served' WHERE ended_at IS NOT NULL AND awaits IS NULL")
    op.execute("UPDATE appointment SET ending = 'unknown' WHERE ended_at IS NOT NULL AND awaits IS NOT NULL")

    op.add_column("table_import", sa.Column("answers", sa.String(), nullable=False, server_default="{}"))

    op.create_table(
        "seat_version",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("seat_id", sa.Integer(), sa.ForeignKey("seat.id"), nullable=False, index=True),
        sa.Column("begins_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("votes", sa.Boolean(), nullable=False),
        sa.Column("abolished", sa.Boolean(), nullable=False),
        sa.Column("reason", sa.String(), nullable=False),
    )
    op.create_table(
        "seat_request",
        sa.Column("seat_id", sa.Integer(), sa.ForeignKey("seat.id"), primary_key=True, autoincrement=False),
        sa.Column("first_day", sa.Date(), nullable=False),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("votes", sa.Boolean(), nullable=False),
        sa.Column("abolished", sa.Boolean(), nullable=False),
        sa.Column("reason", sa.String(), nullable=False),
        sa.Column("asked_by_id", sa.Integer(), sa.ForeignKey("user.id"), nullable=False),
    )


def downgrade() -> None:
    op.drop_table("seat_request")
    op.drop_table("seat_version")
    op.drop_column("table_import", "answers")
    op.drop_column("appointment", "inherits")
    op.drop_column("appointment", "relieves_id")
    op.drop_column("appointment", "ending")
    for name in SEAT_FLAGS:
        op.drop_column("seat", name)
