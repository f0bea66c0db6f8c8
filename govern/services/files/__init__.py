"""Files: what people hand in (evidence, minutes, certificates), and what Govern makes for them in the background.

Words: a *stored file* is a name, a media type and the SHA-256 of its content; equal contents are kept once, in the
database, so that a backup holds them and ``govern check`` compares every byte with its hash. An *export* is work of
some minutes that a worker does step by step (a zip of a year's invoices, the invoices themselves): it shows its
progress, can be cancelled between two steps, and goes on where it stopped when the worker dies. Its parts become one
zip at the end, kept for 30 days.

States of an export, derived: waiting -> running -> finished, cancelled, or failed with a sentence.

Who may read a stored file is decided by the area it belongs to. An export is seen by who asked for it, under the same
capacity; one that concerns the whole secretariat by the secretariat.
"""
