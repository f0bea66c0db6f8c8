"""The public face: standards in force, members, and the decisions and case reports that were published on purpose.

Words: a *publication* says that something may be read by anybody: the *face* as a whole, a decision, or the standards
that a member has shown to keep (its *consent*). A *row* is one thing of a *list*; page, JSON and feed are made of the
same rows. The secretariat switches the face on and publishes decisions; a member gives its own consent.
"""
