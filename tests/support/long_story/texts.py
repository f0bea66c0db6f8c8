"""The texts put to the vote."""

from govern.demo.texts import flow

ASSOCIATE_CLASS = flow(
    """Article 4 of the statutes is completed by a paragraph 5:

5. Organisations younger than five years with at most ten staff may join as associates. Associates pay half the fixed
part of their category's dues for at most three years, take part in meetings, and have one vote after their first full
year."""
)
