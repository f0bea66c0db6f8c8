"""Ballots name their proxy in a column of its own; meetings keep the way into a video call apart from the place."""

import sqlalchemy as sa
from alembic import op

revision = "0068"
down_revision = "0067"
branch_labels = None
depends_on = None

TABLES = ("ballot", "option_ballot", "ballot_receipt")
HANDS_FROM = 1_000_000_000
"""Until now ``user_id`` held minus the key of the proxy, or for a raised hand minus this and the elector's key."""


def upgrade() -> None:
    """No commitment, receipt or certificate is made of these columns."""
    op.add_column("meeting", sa.Column("dial_in", sa.String(), nullable=False, server_default=""))
    for name in TABLES:
        with op.batch_alter_table(name) as batch:
            batch.alter_column("user_id", existing_type=sa.Integer(), nullable=True)
            batch.add_column(sa.Column("proxy_id", sa.Integer()))
            batch.create_foreign_key(f"fk_{name}_proxy_id_proxy", "proxy", ["proxy_id"], ["id"])
        table = sa.table(name, sa.column("user_id", sa.Integer), sa.column("proxy_id"))
        proxy_id = sa.case((table.c.user_id > -HANDS_FROM, -table.c.user_id))
        op.execute(table.update().where(table.c.user_id < 0).values(proxy_id=proxy_id, user_id=None))


def downgrade() -> None:
    """With the sign again."""
    for name in TABLES:
        table = sa.table(name, *(sa.column(each, sa.Integer) for each in ("user_id", "proxy_id", "elector_id")))
        caster = sa.func.coalesce(table.c.proxy_id, table.c.elector_id + HANDS_FROM)
        op.execute(table.update().where(table.c.user_id.is_(None)).values(user_id=-caster))
        with op.batch_alter_table(name) as batch:
            batch.drop_constraint(f"fk_{name}_proxy_id_proxy", type_="foreignkey")
            batch.drop_column("proxy_id")
            batch.alter_column("user_id", existing_type=sa.Integer(), nullable=False)
    op.drop_column("meeting", "dial_in")
