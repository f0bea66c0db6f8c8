"""Papers: files with a title that hang on something, such as an agenda item, a motion or a task.

Words: a *paper* hangs on a *place*. *Replacing* it keeps the earlier version readable; *taking it away* deletes its
files and keeps title, reason and fingerprint on the record. Every step is in the audit log with the file's hash.
States: papers can change until their place says that they are fixed (its vote has opened, its minutes are approved).
Who may read and add is decided by what a paper hangs on: each package hands in a ``Holder``, and ``signals.py``
says where each stands.
"""
