"""Moving in: what an association brings along from before Govern, read from its own tables.

Words: a *kind* of table (``signals.TableKind``) declares its columns, and how its rows are planned, stored and undone.
Each has a file in ``kinds`` and a line in ``wiring``. A *run* is one uploaded file. Its *plan* says of each row whether
it is new, left out or faulty, and is made again under the write lock when the file is imported.

Members and past payments use the same pages, but keep their rules and runs in their own packages. An *importer*
(``importers``) gives the pages one face for all three.

States of a run, derived: waiting -> imported -> undone, or waiting -> cancelled.

Each kind says who may import it. No import sends an email, but for the invitations that a member list is asked to send.
"""
