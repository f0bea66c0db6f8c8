"""The discussion of a motion, between its notice and the opening of its vote.

A *comment* is about one clause of the text or about the whole, and gets an answer, its *disposition*. An *amendment*
proposes other words for a clause. Either the mover accepts it, or it is voted on before the motion; the one that goes
*furthest* comes first. Comments and amendments follow their clause through later versions of the text. No vote opens
until every amendment is decided and every department's comment is answered. Other unanswered comments only warn.
"""
