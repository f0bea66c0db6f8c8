"""How cases are said on pages, and which form each step has."""

from datetime import date
from typing import NamedTuple

from govern.conduct import forms
from govern.conduct.models import Case, Ruling
from govern.conduct.rules.letters import LetterKind
from govern.conduct.rules.procedure import ABOUT_DATA
from govern.conduct.rules.terms import Circle, Outcome, Promise, Reach, Rung, Side, State, Step
from govern.kernel.messages import gettext as _


class Offer(NamedTuple):
    """A step on the page: its button, what the file says once it is taken, its form, and what it does.

    ``usual``: it is the way on, and stands in front.
    """

    label: str
    done: str
    form: type[forms.StepForm]
    lead: str = ""
    usual: bool = False


_PLAIN = forms.StepForm
_NOTE = forms.NoteForm
_REASON = forms.ReasonForm
_PAPERS = forms.PapersForm
OFFERS = {
    Step.ADMIT: Offer(
        _("Accept the complaint"),
        _("Complaint accepted"),
        forms.AdmitForm,
        _("Once you accept the complaint, the member will be able to read it."),
        usual=True,
    ),
    Step.REFUSE: Offer(
        _("Refuse the complaint"),
        _("Complaint refused"),
        _REASON,
        _("The complainant will see your reason. Tell them who else may be able to help."),
        usual=True,
    ),
    Step.CORRECT: Offer(_("Correct the member or the date"), _("Member or date corrected"), forms.CorrectForm),
    Step.SETTLE: Offer(
        _("We have reached an agreement"),
        _("Agreement confirmed"),
        _NOTE,
        _("The case will be closed once both parties have confirmed the agreement. Nothing will be published."),
        usual=True,
    ),
    Step.DISAGREE: Offer(
        _("We have not reached an agreement"),
        _("No agreement"),
        _NOTE,
        _("The case will continue, and a panel will decide."),
        usual=True,
    ),
    Step.ANSWER: Offer(
        _("Respond to the complaint"),
        _("The member's response"),
        forms.AnswerForm,
        _("The complainant and the panel will see your answer."),
        usual=True,
    ),
    Step.REPLY: Offer(
        _("Respond to the appeal"),
        _("Response to the appeal"),
        forms.AnswerForm,
        _("The appeal panel will read your response before making its ruling."),
        usual=True,
    ),
    Step.LAST_WORD: Offer(
        _("Respond to the new material"),
        _("The member's response"),
        forms.AnswerForm,
        _("The panel will read your response before making its ruling."),
        usual=True,
    ),
    Step.WAIVE: Offer(
        _("We have nothing to add"),
        _("The member has nothing to add"),
        forms.SeenForm,
        _("The panel can then rule without waiting. This does not mean that you agree with the new material."),
        usual=True,
    ),
    Step.CLOSE_SUBMISSIONS: Offer(
        _("Close submissions"),
        _("Submissions closed"),
        _NOTE,
        _(
            "The complainant and the secretariat will not be able to add anything. What they have already sent will "
            "still be considered, and any existing deadline for a response will still apply."
        ),
    ),
    Step.OPEN_SUBMISSIONS: Offer(_("Reopen submissions"), _("Submissions reopened"), _NOTE),
    Step.CLAUSES: Offer(
        _("Change the clauses"),
        _("Clauses changed"),
        forms.ClausesForm,
        _("The member will get a new deadline to respond. Any draft ruling will be deleted."),
    ),
    Step.LINK: Offer(
        _("Link with another case"),
        _("Linked cases changed"),
        forms.LinkForm,
        _(
            "Nobody with ties to a party in one case can sit on the panel for the other. "
            "The parties will not see that the cases are linked."
        ),
    ),
    Step.TAKE_OVER: Offer(
        _("Take over the case"),
        _("The secretariat has taken over the case"),
        _REASON,
        _(
            "The case will continue in the secretariat's name. The complainant will no longer be able"
            " to withdraw it or appeal."
        ),
    ),
    Step.PASS_ON: Offer(_("Check and forward"), _("Forwarded to the member and the panel"), forms.SeenForm, usual=True),
    Step.COVER: Offer(
        _("Redact text or withhold a file"),
        _("Redactions or withheld files changed"),
        forms.CoverForm,
        _(
            "The member and the panel will not see this text or these files. "
            "You and the complainant will still be able to see them."
        ),
    ),
    Step.REMOVE: Offer(
        _("Delete text or a file"),
        _("Text or files deleted"),
        forms.RemoveForm,
        _(
            "The text and files you choose will be permanently deleted from the material sent by the complainant "
            "and the secretariat."
        ),
    ),
    Step.ADDRESS: Offer(
        _("Correct or add an address"),
        _("Address changed"),
        forms.AddressForm,
        _("If you enter an email address, a new private link will be sent to it, and the old link will stop working."),
    ),
    Step.NEW_LINK: Offer(_("Replace the private link"), _("Private link replaced"), forms.OwnDataForm),
    Step.ERASE: Offer(
        _("Erase the complainant's data"),
        _("The complainant's data has been erased"),
        forms.OwnDataForm,
        _(
            "The name, address, private link, written statements and files will be permanently deleted. Any "
            "undecided complaint or appeal will be withdrawn. If the case continues, anything the member has "
            "already read will be kept until the case is closed."
        ),
    ),
    Step.APPROVE: Offer(_("Confirm the request"), _("Request confirmed"), forms.SeenForm, usual=True),
    Step.DECLINE: Offer(_("Refuse the request"), _("Request refused"), forms.SeenForm, usual=True),
    Step.GO_ON: Offer(
        _("Continue without waiting"),
        _("Waiting period over: case continues"),
        _PLAIN,
        _("Failure to respond is not a breach. The panel will rule on the documents it has."),
        usual=True,
    ),
    Step.SEAT: Offer(
        _("Appoint the panel"),
        _("Appointed to the panel"),
        forms.SeatForm,
        _("The panel is made up of three people. No more than one of them may act for a member organisation."),
        usual=True,
    ),
    Step.STAND_IN: Offer(
        _("Appoint a stand-in"),
        _("Stand-in appointed"),
        forms.StandInForm,
        _(
            "The stand-in is appointed for this case only. First ask them whether they have ties to either party. "
            "They do not need a seat on a governing body, and will get an email once the panel is complete."
        ),
        usual=True,
    ),
    Step.CONFIRM: Offer(
        _("Respond to the draft"),
        _("Responded to the draft"),
        forms.ConfirmForm,
        _(
            "The ruling will be sent to the parties once all three panel members have responded and at least two "
            "agree with it."
        ),
        usual=True,
    ),
    Step.DRAFT: Offer(
        _("Write the ruling"),
        _("Ruling drafted"),
        forms.RulingForm,
        _(
            "The complainant must show that a breach is more likely than not. The other two panel "
            "members will respond to your draft."
        ),
        usual=True,
    ),
    Step.ACCEPT: Offer(
        _("Accept the ruling"),
        _("Ruling accepted"),
        _PLAIN,
        _("The ruling becomes final when all parties have accepted it, or when the appeal deadline has passed."),
        usual=True,
    ),
    Step.APPEAL: Offer(
        _("Appeal"),
        _("Appeal received"),
        _PAPERS,
        _(
            "Explain what is wrong with the ruling. A different panel of three people will decide the appeal, and "
            "its ruling will be final."
        ),
        usual=True,
    ),
    Step.PROVE: Offer(
        _("Send evidence"),
        _("Evidence sent to show that the undertaking was fulfilled"),
        _PAPERS,
        _("Show that you have done what the ruling requires. The complainant will not see your evidence."),
        usual=True,
    ),
    Step.KEPT: Offer(
        _("Confirm that the breach has been put right"), _("The undertaking has been fulfilled"), _NOTE, usual=True
    ),
    Step.NOT_KEPT: Offer(
        _("Ask for better evidence"),
        _("The evidence is insufficient"),
        _REASON,
        _("The complainant will not see what you write here."),
        usual=True,
    ),
    Step.PUBLISH: Offer(
        _("Publish the report"),
        _("Report published"),
        _PLAIN,
        _(
            "All members will be able to read the report once it is published. If the public pages are switched "
            "on, anybody will be able to read it."
        ),
        usual=True,
    ),
    Step.REPORT: Offer(
        _("Write the report"),
        _("Report shared with the parties"),
        forms.ReportForm,
        _(
            "Explain what happened and what others can learn from it. Mention any undertaking and the length of any "
            "suspension. Do not name anybody. The parties will see the report before it is published."
        ),
        usual=True,
    ),
    Step.SEEN: Offer(
        _("I have read the report"),
        _("Report read"),
        _NOTE,
        _("If anything in the report is wrong or could identify you, write a message instead of confirming."),
        usual=True,
    ),
    Step.PLEAD: Offer(
        _("Write to the assembly"),
        _("Statement for the assembly"),
        forms.StatementForm,
        _("Your statement will become part of the motion, which all members will see."),
        usual=True,
    ),
    Step.PROPOSE: Offer(
        _("Ask the assembly to exclude the member"),
        _("Exclusion proposed"),
        _PLAIN,
        _(
            "Govern will create a draft vote that includes the report and the member's statement. "
            "Give notice of the vote in the usual way."
        ),
        usual=True,
    ),
    Step.EXCLUDE: Offer(
        _("Record the exclusion"),
        _("Member excluded"),
        _PLAIN,
        _("The assembly has decided to exclude the member. The member will leave the cluster today."),
        usual=True,
    ),
    Step.RESUME: Offer(_("Resume"), _("Case resumed"), _NOTE, usual=True),
    Step.WRITE: Offer(
        _("Write a message"),
        _("Message"),
        forms.MessageForm,
        _("Everybody involved in the case will see this message unless you tick the box."),
    ),
    Step.NAME: Offer(_("Show my name to the member and the panel"), _("The complainant's name is shown"), _PLAIN),
    Step.WITHDRAW: Offer(
        _("Withdraw the complaint"), _("Complaint withdrawn"), _NOTE, _("The case will be closed. It can be reopened.")
    ),
    Step.REOPEN: Offer(_("Reopen the case"), _("Case reopened"), _REASON),
    Step.REPLACE: Offer(_("Remove somebody from the panel"), _("Removed from the panel"), forms.ReplaceForm),
    Step.STEP_DOWN: Offer(
        _("Leave the panel"),
        _("Has left the panel"),
        _REASON,
        _(
            "Leave the panel if you have any ties to either party, or do not have time for the case. You will no "
            "longer be able to read the case."
        ),
    ),
    Step.DROP_APPEAL: Offer(_("Withdraw the appeal"), _("Appeal withdrawn"), _NOTE),
    Step.LETTER: Offer(
        _("Record a letter"),
        _("The letter has been saved."),
        forms.LetterForm,
        _(
            "The letter will be treated as a response made in Govern. "
            "Recording it does not bring the sender's deadline forward."
        ),
    ),
    Step.UNDO_LETTER: Offer(
        _("Undo the record of a letter"),
        _("Record of a letter undone"),
        forms.UndoLetterForm,
        _(
            "The letter will be hidden and disregarded, and the parties will be notified. "
            "Anybody who has already opened it or been sent a copy will still have it."
        ),
    ),
    Step.SENT: Offer(_("I have sent the letter"), _("Letter sent"), forms.SentForm),
    Step.BACK: Offer(
        _("Refer a broken undertaking to the panel"),
        _("Referred to the panel to decide whether the undertaking was broken"),
        _REASON,
    ),
    Step.DROP_BACK: Offer(
        _("Withdraw the referral to the panel"),
        _("Undertaking no longer referred to the panel"),
        _REASON,
        _("The panel will not rule on whether the undertaking was broken. The earlier rulings still apply."),
    ),
    Step.KEEP_BACK: Offer(
        _("Withhold or withdraw the report"),
        _("Report withheld or withdrawn"),
        forms.WhichReportForm,
        _("Neither the text of the report nor the result will be public. The ruling still applies."),
    ),
    Step.RESTORE: Offer(
        _("Republish a withdrawn report"),
        _("Report republished"),
        forms.WhichReportForm,
        _("The report will be republished with the same wording and dates."),
    ),
    Step.EXTEND: Offer(_("Extend the deadline"), _("Deadline extended"), forms.ExtendForm),
    Step.PAUSE: Offer(
        _("Pause for court proceedings"),
        _("Paused for court proceedings"),
        _REASON,
        _("Deadlines are suspended while the case is paused."),
    ),
    Step.END: Offer(_("Close the case early"), _("Closed early"), _REASON),
}
SAYS_WHO_READS = frozenset(
    {
        Step.REFUSE,
        Step.ANSWER,
        Step.CONFIRM,
        Step.PROVE,
        Step.NOT_KEPT,
        Step.PLEAD,
        Step.WRITE,
        Step.LETTER,
        *ABOUT_DATA,
    }
)
"""Steps whose text has readers of its own, which their form names. Every other form says that all sides read it."""
OFFERS_TO_ASKER = OFFERS | {Step.DECLINE: Offer(_("Withdraw the request"), _("Request withdrawn"), forms.SeenForm)}
DONE = {step: offer.done for step, offer in OFFERS.items()} | {
    Step.COMPLAIN: _("Complaint"),
    # Only older versions stored a letter under this step, and each was an appeal.
    Step.LETTER: _("Appeal received by letter"),
    Step.SANCTION: _("Decision against the member"),
    Step.FALL: _("Two panel members disagree with the draft, so a new draft is needed"),
    Step.RULE: _("Ruling given by the panel"),
    Step.ASK: _("Time given to respond"),
    Step.ASK_COMPLAINANT: _("Time given to the complainant to respond"),
    Step.OFFER_LAST_WORD: _("Time given to the member to respond to the new material"),
    Step.ARRANGE: _("Message about practical arrangements"),
    Step.UNCOVER: _("Redacted or withheld material released"),
    Step.SUCCEED: _("Successor organisation"),
    Step.UNSEAT: _("Can no longer sit on the panel"),
    Step.DECLINE: _("Request refused or withdrawn"),
    Step.REQUEST: _("A second person has been asked to confirm"),
    Step.NOTICE: _("Result published"),
    Step.FINAL: _("The ruling is final"),
}
STATES = {
    State.RECEIVED: _("Received"),
    State.TALKS: _("Settlement talks"),
    State.ANSWER: _("Awaiting response"),
    State.PANEL: _("With the panel"),
    State.RULED: _("Open to appeal"),
    State.APPEAL: _("Under appeal"),
    State.REMEDY: _("Remedy in progress"),
    State.CLOSED: _("Closed"),
}
MEANINGS = {
    State.RECEIVED: _("The secretariat checks whether the complaint relates to a clause in one of the standards."),
    State.TALKS: _("The parties try to reach an agreement. They can write to each other here."),
    State.ANSWER: _("The member responds to the complaint. A panel then makes a ruling."),
    State.PANEL: _("Three people who are not competitors of the member read the documents and make a ruling."),
    State.RULED: _(
        "Each party can accept the ruling or appeal. If nobody appeals by the deadline, the ruling becomes final."
    ),
    State.APPEAL: _("A different panel of three people decides the appeal. Its ruling is final."),
    State.REMEDY: _(
        "The member does what the ruling requires and provides evidence. "
        "The secretariat then confirms that the breach has been put right."
    ),
    State.CLOSED: _("The case is closed. Its documents and personal data will be deleted after twelve months."),
}
OUTCOMES = {
    Outcome.REFUSED: _("Refused"),
    Outcome.SETTLED: _("Settled by the parties"),
    Outcome.WITHDRAWN: _("Withdrawn"),
    Outcome.ENDED: _("Closed early"),
    Outcome.NO_BREACH: _("No breach"),
    Outcome.BREACH: _("Breach"),
    Outcome.STANDS: _("The decision stands"),
    Outcome.OVERTURNED: _("The decision has been overturned"),
}
RUNGS = {
    Rung.NONE: _("No breach"),
    Rung.ADVICE: _("Breach: recommendation"),
    Rung.UNDERTAKING: _("Breach: undertaking required"),
    Rung.REPRIMAND: _("Breach: public reprimand"),
    Rung.SUSPENSION: _("Breach: voting rights suspended"),
    Rung.EXCLUSION: _("Breach: exclusion proposed to the assembly"),
}
RUNGS_ON_UNDERTAKING = {
    Rung.NONE: _("Undertaking not broken"),
    Rung.ADVICE: _("Undertaking broken: recommendation made"),
    Rung.UNDERTAKING: _("Undertaking broken: new undertaking required"),
    Rung.REPRIMAND: _("Undertaking broken: public reprimand"),
    Rung.SUSPENSION: _("Undertaking broken: voting rights suspended"),
    Rung.EXCLUSION: _("Undertaking broken: exclusion proposed to the assembly"),
}
VERDICTS = {Rung.ADVICE: OUTCOMES[Outcome.STANDS], Rung.NONE: OUTCOMES[Outcome.OVERTURNED]}
SIDES = {
    Side.COMPLAINANT: _("Complainant"),
    Side.MEMBER: _("Member"),
    Side.OFFICE: _("Secretariat"),
    Side.PANEL: _("Complaints panel"),
    Side.APPEAL: _("Appeal panel"),
}
CIRCLES = {
    Circle.COMPLAINANT: _("Only for the complainant and the secretariat"),
    Circle.MEMBER: _("Hidden from the complainant"),
    Circle.OFFICE: _("Only for the secretariat"),
    Circle.PANEL: _("Only for the panel"),
    Circle.APPEAL: _("Only for the panel"),
}
LETTERS = {
    (Side.MEMBER, LetterKind.RESPONSE): _("The member's response"),
    (Side.MEMBER, LetterKind.APPEAL): _("The member's appeal"),
    (Side.MEMBER, LetterKind.PROOF): _("The member's evidence of meeting the undertaking"),
    (Side.MEMBER, LetterKind.STATEMENT): _("The member's statement for the assembly"),
    (Side.MEMBER, LetterKind.MESSAGE): _("Another letter from the member"),
    (Side.MEMBER, LetterKind.PRIVATE): _("Another letter from the member, hidden from the complainant"),
    (Side.COMPLAINANT, LetterKind.RESPONSE): _("The complainant's response to the appeal"),
    (Side.COMPLAINANT, LetterKind.APPEAL): _("The complainant's appeal"),
    (Side.COMPLAINANT, LetterKind.MESSAGE): _("Another letter from the complainant"),
    (Side.COMPLAINANT, LetterKind.PRIVATE): _("Another letter from the complainant, for the secretariat only"),
}
COPIES = {Side.MEMBER: _("Print the member's copy"), Side.COMPLAINANT: _("Print the complainant's copy")}
BY_LETTER = {
    Step.DISAGREE: _("Try to reach an agreement with the other party, and tell us the outcome."),
    Step.ANSWER: _("You can respond to the complaint."),
    Step.REPLY: _("You can respond to the appeal."),
    Step.LAST_WORD: _("You can respond to the new material."),
    Step.APPEAL: _("You can appeal. Explain what is wrong with the decision."),
    Step.PROVE: _("Send evidence that you have done what the ruling requires."),
    Step.SEEN: _("Tell us if something in the report is wrong or identifies you."),
    Step.PLEAD: _("You can send a statement for the assembly, which all members will see."),
}
"""What a printed copy asks of its reader, by the step that the page would offer."""
PROMISES = {
    Promise.KEPT: _("The member had declared that it complied with the clause."),
    Promise.OPEN: _("The clause was binding on the member, but the member had not declared compliance by that date."),
    Promise.NOT_IN_FORCE: _("The clause was not yet in force."),
    Promise.EXCEPTION: _("The member had been granted an exception."),
    Promise.DISSENT: _("The member had answered “We do not agree”."),
}


def name_result(rung: int, *, on_undertaking: bool) -> str:
    names = RUNGS_ON_UNDERTAKING if on_undertaking else RUNGS
    return names[Rung(rung)]


def name_ruling(case: Case, ruling: Ruling) -> str:
    if case.is_complaint:
        return name_result(ruling.rung, on_undertaking=ruling.round > 0)
    return VERDICTS[Rung(ruling.rung)]


def say_told(side: Side, reach: Reach, day: date | None) -> str:
    """Say how far a notice to a party has got."""
    match reach:
        case Reach.EMAIL:
            return _("%(party)s was notified by email on %(day)s.", party=SIDES[side], day=day)
        case Reach.LETTER:
            return _("%(party)s: the secretariat sent a letter on %(day)s.", party=SIDES[side], day=day)
        case Reach.OWN:
            return _(
                "%(party)s had written about the case by %(day)s, and was therefore aware of it.",
                party=SIDES[side],
                day=day,
            )
        case Reach.DROPPED:
            return _("%(party)s was not notified.", party=SIDES[side])
    return _("%(party)s has not been notified yet.", party=SIDES[side])
