"""Organs of the cluster: the assembly, the board, committees, panels.

Words: a *body* is an organ; a *seat* is a numbered place in it that may belong to a member, to a college, or to nobody
(an independent). Who holds a seat is an appointment (accounts). Members vote in the assembly, voting seats in every
other body; a seat that does not vote (a secretary) is still a seat.
A seat is the chair's, another office, or ordinary. That and its vote are its *facts*, corrected from a day on;
its *versions* say what they were before. Whoever holds the chair's seat is the chair.
A seat may *carry* the role of treasurer: whoever holds it then has that role too, for exactly as long.
A *term of office* lasts as the body says; then the seat is vacant, or its holder stays until somebody follows.
Everybody signed in reads the bodies; the secretariat adds bodies and seats.
"""
