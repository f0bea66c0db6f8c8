"""Tasks: what was agreed, who has to do it, and by which day.

The *owner* of a task is a member, a body or a department, or the secretariat if none is named. A task that names one of
its people is that person's, and colleagues stand in only at a member. Its *source* is what it came from: an agenda
item, a decision or a review. *Overdue* follows from the due day and is never stored. A *goal* is a task with a
*measure* and a *judge* who is not its owner. A goal that was missed returns to the agenda of the assembly until it is
closed with a reason.

A *shared* task is given to a *circle*: all members, a category, or the people of a body. It has no owner itself. Each
owner gets a *part*, a task of its own that the other owners cannot open, and the shared task ends when all parts have.
A task that repeats is a *series*, and each task that it gives is an *occurrence*, which may be shared in its turn.

A task from a meeting may have no date. It is then due *by the next meeting*, and never overdue. Several named people
can share it, or the secretariat holds it for an *outsider*. It is *unannounced* while its email waits for the minutes.

A task is open and then done; it can also be declined or cancelled. ``rules.TRANSITIONS`` has every move.

Everybody inside the cluster may read goals, and the tasks of a source that they may open. A task without a source is
private, and so is what a member attaches to its task or reports on it. Liaisons read the tasks of their department,
and of other goals the aim and the result.

The delegates, deputies and administrators of a member, the holders of a body's seats, and liaisons
answer for theirs and may ask for more time. The secretariat *manages* all tasks: it edits, hands on and cancels them.
A chair manages those of her own body. Only the secretariat, the auditor and a chair who gave the task *follow* it, and
read all that is said about it.
"""
