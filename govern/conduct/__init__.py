"""Conduct: from the complaint that a member broke a clause to the remedy, and the appeal against any sanction.

Words: a *case* has *sides*: the *complainant*, the *member*, the *office* (the secretariat), and two *benches* of three
*sitters*, the panel and the appeal panel. A side takes *steps*; each leaves an *entry*, which a *circle* of sides
reads. A *ruling* names a *rung* of the ladder, and perhaps an *undertaking*; a broken one begins a new *round*.
States: received > talks > answer > panel > ruled > appeal > remedy > closed. A sanction that was decided elsewhere
begins at "ruled".
A case has one *charge* for each clause. What a complainant sends whose name is *withheld* is *held* until the office
passes it on, perhaps with words *covered*. Some steps of the office are only a *request* until a second person
approves.
A party is owed a *notice* of whatever gives it days, and is *untold* until an email or the office's letter has gone
out. The office *enters* a party's *letter*, can *undo* that, and prints the *copy* that a party may read.
What the member's opponent puts before a bench is a *submission*, on which the member has the *last word*. The final
ruling on the complaint has a *report*, and so has each broken undertaking.

Nobody but its sides finds a case, and whoever has a conflict of interest is no side. Everybody reads the yearly
figures, and the reports that were published.
"""
