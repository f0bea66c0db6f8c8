"""What of each object is told to whom, by every way out: on pages, in the log, in search, exports and mails.

Each row is a thing on record about one member for which none of the roles acts, with a word or a number that stands
nowhere else; a number stands alone, because a fingerprint may hold any digits. Whoever is not named reads it nowhere.
The secretariat finds what it wrote itself in its own data file.
"""

from typing import NamedTuple

NOBODY = frozenset()


class Told(NamedTuple):
    """The roles of others that may read it, by way."""

    what: str
    pages: frozenset | set = NOBODY
    log: frozenset | set = NOBODY
    search: frozenset | set = NOBODY
    exports: frozenset | set = NOBODY
    mails: frozenset | set = NOBODY


WAYS = Told._fields[1:]

STAFF = frozenset({"secretariat"})
KEEPS = STAFF | {"auditor"}
MONEY = KEEPS | {"treasurer"}
UNTOUCHED = KEEPS | {"chair"}
"""Those of the assembly who act for no member that is recused."""
LISTENERS = UNTOUCHED | {"seat", "treasurer", "liaison", "observer"}
"""Those who may follow a meeting of the assembly, and act for no member that is recused."""
BOARD = KEEPS | {"seat", "chair"}
MEMBERS = BOARD | {"delegate", "alternate", "dues_contact"}
INSIDERS = MEMBERS | {"treasurer"}
WITH_LIAISON = INSIDERS | {"liaison"}
INVITED = frozenset({"delegate", "seat", "chair"})
"""The person of the delegate has a seat in the board too: its calendar and mails are for both roles."""

TOLD = {
    # Its standing.
    "Murkwater": Told("why it is suspended", KEEPS, KEEPS, exports=STAFF),
    "Thornfield": Told("why its vote is restricted", KEEPS, KEEPS),
    "Wildbriar": Told("why it declined a task that another member has now", KEEPS, KEEPS, exports=STAFF, mails=STAFF),
    # Two tasks that name a member of the board: one from the secretariat, and one from the chair.
    "Aldercomment": Told("what he says about the first", KEEPS, KEEPS, exports=STAFF, mails=STAFF),
    "Alderreason": Told("why he declined it", KEEPS, KEEPS, exports=STAFF, mails=STAFF),
    "Birchcomment": Told("what he says about the second", UNTOUCHED, KEEPS, exports={"chair"}, mails={"chair"}),
    "Birchreason": Told("why he declined that", UNTOUCHED, KEEPS, exports={"chair"}, mails={"chair"}),
    "Tansydetail": Told("what they are about", UNTOUCHED),
    # Its goal.
    "Tansymeasure": Told("how it is measured", WITH_LIAISON, KEEPS, exports=STAFF, mails=STAFF),
    "Tansyprogress": Told("how far it has got", KEEPS, KEEPS, exports=STAFF, mails=STAFF),
    "Tansyfile": Told("the file that it adds", KEEPS, KEEPS, exports=KEEPS),
    # A review.
    "Quincedoor": Told("what a department asks", WITH_LIAISON, exports=WITH_LIAISON, mails=STAFF),
    # Its part of a task for all members.
    "Sloecomment": Told("what it says about it", KEEPS, KEEPS, exports=STAFF, mails=STAFF),
    "Sloefile": Told("the file that it hands in", KEEPS, KEEPS, exports=KEEPS),
    # What it keeps.
    "Elderreason": Told("why it does not keep a clause of a standard", KEEPS, KEEPS),
    "Hazelproof": Told("what proves that it keeps one", KEEPS, KEEPS, exports=KEEPS),
    # Its patients.
    r"\b73,?519\b": Told("how many came from abroad"),
    r"\b62,?417\b": Told("how many of them came from one market"),
    # Its money.
    "Hollowmere": Told("why it is not reminded", MONEY, KEEPS),
    "Lostward": Told("why it gets a relief", MONEY, KEEPS),
    "Duskward": Told("why it asked for a relief", NOBODY, KEEPS),
    "Dimanswer": Told("why that was declined", NOBODY, KEEPS),
    "Greytransfer": Told("what its payment says", MONEY, KEEPS, exports=MONEY),
    r"\b7,?531\.?97\b": Told("how much that was", MONEY, KEEPS, exports=MONEY),
    "Blackledger": Told("what it was charged for", MONEY, KEEPS, exports=MONEY),
    r"\b8,?642\.?31\b": Told("how much that was", MONEY, KEEPS, exports=MONEY),
    r"\b48,?613\b": Told("a figure that it declared", MONEY, KEEPS),
    "Fernlicence": Told("what proves that figure", MONEY, KEEPS),
    r"DE89.?3704": Told("its account", MONEY),
    "Ashmandate": Told("why nothing is collected from it any more", MONEY, KEEPS),
    "Saltsundry": Told("what is noted beside a line of the bank", MONEY, KEEPS, exports=STAFF),
    # Its people.
    "briarcote": Told("the address of one of them", STAFF, exports=STAFF),
    "Brambleletter": Told("what proves that this one acts for it", KEEPS, KEEPS, exports=STAFF),
    "Yarrowwish": Told("why the data about this one shall be erased", STAFF, exports=STAFF),
    # Who wants to become a member.
    "Aldermoor": Told("its name", STAFF, KEEPS),
    "Coldfinding": Told("what was found about it", STAFF, KEEPS),
    "Vetchgrounds": Told("why it appeals", STAFF, KEEPS),
    # A committee in which none of them sits.
    "Larkpurpose": Told("what it met for", KEEPS, KEEPS, KEEPS),
    "Gorseminute": Told("a minute that it has not seen itself yet", STAFF, KEEPS, STAFF, STAFF),
    # A vote that is open.
    "Peatreason": Told("why the member votes as it does"),
    r"\b68,?622\b": Told("how many votes are for the motion"),
    # An open vote of the assembly, for all but those whose member is recused.
    "Reedpaper": Told("the text of the motion", LISTENERS, search=UNTOUCHED, exports=UNTOUCHED),
    "Reedcomment": Told("what is said about it", UNTOUCHED, exports=STAFF),
    "Reedtask": Told("a task that came from it", UNTOUCHED, KEEPS, UNTOUCHED, UNTOUCHED),
    "Reedpurpose": Told("why it is on an agenda", LISTENERS, search=LISTENERS),
    "Reedminute": Told("what the minutes say about it", LISTENERS, KEEPS, LISTENERS, LISTENERS),
    # A committee has decided on what the delegate's member supplies; that member has no seat there.
    "Sedgetext": Told("the text of the decision", LISTENERS, search=LISTENERS, exports=LISTENERS),
    # A closed item of the board, voted on without quorum and carried to the next agenda.
    "Mosstitle": Told("what it is called", BOARD, BOARD, search=BOARD, exports=BOARD | INVITED, mails=INVITED),
    "Moss(?:purpose|text|paper|minute)": Told("what it says", BOARD, search=BOARD, exports=BOARD),
    "Mosstask": Told("a task of the board from it", BOARD, BOARD, search=BOARD, exports=BOARD | INVITED, mails=INVITED),
    # A closed item of the assembly, which departments and observers follow.
    "Ivytitle": Told("what it is called", MEMBERS, BOARD, search=MEMBERS, exports=MEMBERS, mails=INVITED),
    "Ivy(?:purpose|paper|minute|task)": Told("what it says", MEMBERS, BOARD, search=MEMBERS, exports=MEMBERS),
    # An item of the board from which the seat is recused, without quorum and carried to the next agenda.
    "Thyme(?:purpose|paper|minute)": Told("what it says", UNTOUCHED, search=UNTOUCHED, exports=UNTOUCHED),
    "Thymetask": Told(
        "a task of the board from it",
        UNTOUCHED,
        log=UNTOUCHED,
        search=UNTOUCHED,
        exports=UNTOUCHED | {"delegate"},
        mails=INVITED - {"seat"},
    ),
    "Rushground": Told("why the seat is recused", MEMBERS, exports=MEMBERS, mails={"seat"}),
    # The assembly met by video, and its minutes are out. The mails stand in the data file of who got them.
    # The secretariat typed it, and its form for the next meeting starts with the same place.
    "Nettlepass": Told("the password of the call", pages={"secretariat"}, exports=INVITED, mails=INVITED),
}
"""A pattern -> whose eyes it is for."""

EVERYBODY = WITH_LIAISON | {"observer"}
RECUSED = frozenset({"delegate", "alternate"})
PROMISED = {
    "office": (KEEPS, "Wildbriar", "Alderreason"),
    "member": (KEEPS, "Murkwater", "Dimanswer"),
    "money": (MONEY, "Hollowmere", "Lostward", "Ashmandate"),
    "body": (BOARD, "Moss(?:purpose|text|paper|minute)", "Gorseminute", "Larkpurpose"),
    "body_without_conflict": (UNTOUCHED, "Thyme(?:purpose|paper|minute)"),
    "everybody": (EVERYBODY, "Sedgetext"),
    "everybody_without_conflict": (EVERYBODY - RECUSED, "Sedgetext"),
    "register": (EVERYBODY, "Sedgetext"),
    "decision": (EVERYBODY - RECUSED, "Reedpaper", "Reedcomment"),
    "meeting": (EVERYBODY, "Reedpurpose", "Reedminute"),
    "assembly": (MEMBERS, "Vetchgrounds"),
    "ground": (MEMBERS, "Rushground"),
    "review": (WITH_LIAISON, "Quincedoor"),
    "task": (INSIDERS - RECUSED, "Reedtask"),
    "task_open": (WITH_LIAISON, "Tansymeasure"),
    "task_private": (UNTOUCHED, "Tansydetail"),
    "task_part": (KEEPS, "Sloefile"),
    "task_note": (KEEPS, "Aldercomment", "Sloecomment"),
    "task_note_of_chair": (KEEPS | {"chair"}, "Birchcomment"),
    "task_reason": (KEEPS | {"chair"}, "Birchreason"),
    "goal": (WITH_LIAISON, "Tansymeasure"),
    "goal_progress": (KEEPS, "Tansyprogress", "Tansyfile"),
}
"""Each circle of ``ui.read_by`` -> the roles of others that its sentence allows, and what was written under it."""
