"""Delete what was never used.

A package describes a ``Deletion``: the row, and the *parts* that go with it. Every other row that refers to one of them
is a *use*, and prevents it. Uses are read from the foreign keys, so a new table protects what it refers to by itself.
"""
