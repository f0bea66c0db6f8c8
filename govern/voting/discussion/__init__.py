"""Discussion of a motion between its notice and its opening.

Words: a *comment* stands on a clause of the text or on the whole, and gets an answer, its *disposition*. An *amendment*
proposes other words for a clause; the mover accepts it, or it is voted on before the motion, what goes *furthest*
first. Both follow their clause through later versions of the text. ``votes`` asks this package before a vote opens.
"""
