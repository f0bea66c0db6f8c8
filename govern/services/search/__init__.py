"""Full-text search over what was written: one index, kept by the database itself, one way to ask on both engines.

A *document* is one searchable text: the title of a vote, its papers, an agenda item, its minute. Triggers write it when
the text changes, so nothing can be forgotten. Who may see a hit is decided above, by the area the text belongs to.
"""
