"""Reminding members of what is late.

Words: the *terms* say after how many days late each *level* is sent, its fee, the amount too small to remind of, and
how old the newest bank day may be. A *notice* is one reminder to one member with its text as sent; its *items* are the
instalments it reminded of at their level, each at most once. A *hold* stops notices to a member until a day; an
*override* gives it more time, another language, or no fee. A *run* is one sending.

Nothing is sent while bank statements are not in, or money received waits to be booked: nobody is reminded of what it
paid, nor of what is being collected by direct debit. A debt costs the vote only once a notice that names it has got
out. So whoever the levels pass over gets one of level 0, which has no fee.
A member very late is *proposed* for exclusion, under the same condition and until it has paid, and people decide. The
secretariat reminds; treasurer and auditors read.
"""
