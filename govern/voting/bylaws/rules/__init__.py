"""By-laws as data: who votes, when, by which majority, what follows. Pure."""
