"""A motion can adopt its author's document, which is kept with the way it is shown."""

import sqlalchemy as sa
from alembic import op

revision = "0153"
down_revision = "0152"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "rendering",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("file_sha256", sa.String(), nullable=False, unique=True),
        sa.Column("layout", sa.String(), nullable=False),
        sa.Column("layout_sha256", sa.String(), nullable=False),
        sa.Column("pages", sa.Integer(), nullable=False),
    )
    op.create_table(
        "rendering_picture",
        sa.Column("rendering_id", sa.Integer(), sa.ForeignKey("rendering.id"), primary_key=True, autoincrement=False),
        sa.Column("number", sa.Integer(), primary_key=True, autoincrement=False),
        sa.Column("file_id", sa.Integer(), sa.ForeignKey("stored_file.id"), nullable=False),
    )


def downgrade() -> None:
    op.drop_table("rendering_picture")
    op.drop_table("rendering")
