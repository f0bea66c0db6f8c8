"""Which rule is only a default, which one replaces it, which version retires a rule, and which are to be checked."""

import sqlalchemy as sa
from alembic import op

revision = "0116"
down_revision = "0115"
branch_labels = None
depends_on = None

FLAGS = ("is_default", "replaces_default", "retires", "needs_check")


def upgrade() -> None:
    for name in FLAGS:
        op.add_column("rule_profile", sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))
    connection = op.get_bind()
    mark = sa.text(
        "UPDATE rule_profile SET is_default = true "
        "WHERE body_id = :body AND code = :code AND version = 1 AND terms = '{}'"
    )
    for body_id, code in connection.execute(sa.text("SELECT id, code FROM body")).all():
        connection.execute(mark, {"body": body_id, "code": f"ordinary-{code.lower()}"})
    op.execute("UPDATE rule_profile SET needs_check = true WHERE NOT is_default")


def downgrade() -> None:
    # Not in a batch: SQLite would copy the table, and lose the triggers that guard it.
    for name in FLAGS:
        op.drop_column("rule_profile", name)
