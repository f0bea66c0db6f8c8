"""One folding of names on both engines; the last day to appeal as it was told; the refused rows of an import."""

from datetime import timedelta

import sqlalchemy as sa
from alembic import op

revision = "0070"
down_revision = "0069"
branch_labels = None
depends_on = None

CAPITALS = "".join(map(chr, (*range(0x391, 0x3A2), *range(0x3A3, 0x3AA), *range(0x400, 0x430))))
"""Greek and Cyrillic: whether lower() knows them depends on the locale of the database."""
LETTERS, PLAIN = CAPITALS + "\u03c2\u0131ØøŁłĐđÐðĦħÆŒÞẞƏ", CAPITALS.lower() + "\u03c3ioollddddhhæœþßə"
FOLDED = rf"""
    CREATE FUNCTION folded(given text) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
        SELECT CASE WHEN octet_length(given) = length(given) THEN lower(given COLLATE "C")
        ELSE normalize(replace(replace(replace(replace(lower(translate(
            regexp_replace(normalize(given, NFKD), '[\u0300-\u036f\u05b0-\u05bd\u064b-\u065f\u0670]', '', 'g'),
            '{LETTERS}', '{PLAIN}') COLLATE "C"), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), NFC) END
    $$
"""
SEARCHED = r"""
    CREATE OR REPLACE FUNCTION search_folded(given text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
        SELECT regexp_replace({}, '[!-/:-@\[-`{{-~]', ' ', 'g')
    $$
"""
UNTIL_NOW = r"regexp_replace(lower(normalize(given, NFKD)), '[\u0300-\u036f]', '', 'g')"
USUAL_DAYS = 30


def upgrade() -> None:
    """Who was told already keeps the days that hold now."""
    if op.get_bind().dialect.name == "sqlite":
        _index_sqlite("folded(title), folded(body)")
    else:
        op.execute(FOLDED)
        # With its schema: a restore runs with an empty search path.
        schema = op.get_bind().scalar(sa.text("SELECT quote_ident(current_schema())"))
        _index_postgresql(f"{schema}.folded(given)")
    op.add_column("import_run", sa.Column("refused_rows", sa.String(), nullable=False, server_default="[]"))
    op.add_column("application", sa.Column("appeal_on", sa.Date()))
    table = sa.table("application", sa.column("told_on", sa.Date), sa.column("appeal_on", sa.Date))
    days = op.get_bind().scalar(sa.text("SELECT appeal_days FROM membership_rules")) or USUAL_DAYS
    for day in op.get_bind().scalars(sa.select(table.c.told_on).where(table.c.told_on.is_not(None)).distinct()).all():
        op.execute(table.update().where(table.c.told_on == day).values(appeal_on=day + timedelta(days=days)))


def _index_sqlite(texts: str) -> None:
    op.execute("DELETE FROM search_index")
    op.execute(f"INSERT INTO search_index (rowid, title, body) SELECT id, {texts} FROM search_document")  # noqa: S608 - ours


def _index_postgresql(folding: str) -> None:
    op.execute(SEARCHED.format(folding))
    op.execute("UPDATE search_index SET words = search_words(title, body) FROM search_document WHERE id = document_id")


def downgrade() -> None:
    """Index the texts as before."""
    op.drop_column("application", "appeal_on")
    op.drop_column("import_run", "refused_rows")
    if op.get_bind().dialect.name == "sqlite":
        _index_sqlite("title, body")
    else:
        _index_postgresql(UNTIL_NOW)
        op.execute("DROP FUNCTION folded(text)")
