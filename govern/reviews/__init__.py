"""Reviews: a department's say in what a decision does with its money or its licences.

People see one review for each decision and department, which the code calls a *correspondence*. It has a ``Review``
row, or *line*, for each subject, and one list of dated *letters*. The id of its first line stands for the whole.

A line's days start when the department is *told*, and end at 24:00 in the cluster's time zone. A question *pauses* them
until the department is told of the reply. Silence until the end is *deemed* to be no objection, unless the cluster
waits for this department's answer. An *objection* blocks only the lines that it names, until a later letter lifts it.
If their subject has taken effect already, it is *suspended*. An objection dated after the days blocks nothing.

The state is never stored but follows from the row and the clock. A line is withdrawn if its decision is annulled first.

A liaison writes for their own department, except on lines in which they have a conflict of interest. The secretariat
replies, and *enters* letters that reached it in another way; what such a letter frees waits for a second person.
Two people can *undo* a mistaken entry: it stays in the list, and its lines stand as the other letters leave them.
"""
