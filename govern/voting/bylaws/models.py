"""Rule profiles, and the motions that bring their next versions into force."""

from datetime import date, datetime

from sqlalchemy import CheckConstraint, ColumnElement, ForeignKey, UniqueConstraint, false, func
from sqlalchemy.ext.hybrid import hybrid_property
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.people.bodies.models import Body
from govern.services.audit.models import certified
from govern.voting.bylaws.rules.choices import ProfileStatus


@certified()
class RuleProfile(Model):
    """A by-law rule as data: who votes, how it is counted, what follows. Versions are added, never edited.

    ``rule`` is the canonical JSON ``rule`` object of a motion file (``govern count``); ``counting`` is heads or weight.
    ``mandate_days``: how long members that need a resolution of their own organ must be given; 0 where none is asked.
    ``terms``: everything else the rule says (rules.Terms). A drafted version has its number and is not in force.
    """

    __tablename__ = "rule_profile"
    __table_args__ = (UniqueConstraint("code", "version"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str]
    version: Mapped[int]
    name: Mapped[str]
    source: Mapped[str] = mapped_column(default="")
    rule: Mapped[str]
    counting: Mapped[str]
    body_id: Mapped[int] = mapped_column(ForeignKey("body.id"))
    opening_days: Mapped[int] = mapped_column(default=14)
    review_days: Mapped[int] = mapped_column(default=15)
    mandate_days: Mapped[int] = mapped_column(default=0)
    in_force_from: Mapped[date]
    terms: Mapped[str] = mapped_column(default="{}", server_default="{}")
    status: Mapped[ProfileStatus] = mapped_column(
        choice_type(ProfileStatus), default=ProfileStatus.ADOPTED, server_default=ProfileStatus.ADOPTED.value
    )
    is_default: Mapped[bool] = mapped_column(default=False, server_default=false())
    """Govern gave it to a new body; nobody entered it."""
    replaces_default: Mapped[bool] = mapped_column(default=False, server_default=false())
    """It was entered as its body's ordinary rule. Before 0.4.0 the default stayed in force beside such a rule."""
    retires: Mapped[bool] = mapped_column(default=False, server_default=false())
    """This version ends the rule. It is adopted like any other, and its columns repeat those of the one before."""
    needs_check: Mapped[bool] = mapped_column(default=False, server_default=false())
    """It was entered before 0.4.0, in a form that hid some of its values, and nobody has said that it is meant so."""
    corrected_name: Mapped[str | None]
    """``name`` stays as it was adopted, because motions and minutes quote it. Pages read ``shown_name``."""

    body: Mapped[Body] = relationship(viewonly=True)
    draft: Mapped[RuleDraft | None] = relationship(lazy="raise", viewonly=True)

    @hybrid_property
    def shown_name(self) -> str:
        return self.corrected_name or self.name

    @shown_name.inplace.expression
    @classmethod
    def _shown_name_in_sql(cls) -> ColumnElement[str]:
        return func.coalesce(cls.corrected_name, cls.name)


@certified()
class RuleDraft(Model):
    """The motion whose adoption brings a drafted version of a rule into force; ``number``: the decision that did."""

    __tablename__ = "rule_draft"

    profile_id: Mapped[int] = mapped_column(ForeignKey("rule_profile.id"), primary_key=True, autoincrement=False)
    motion_id: Mapped[int] = mapped_column(ForeignKey("motion.id"), unique=True)
    drafted_at: Mapped[datetime] = mapped_column(Instant)
    number: Mapped[str] = mapped_column(default="")

    profile: Mapped[RuleProfile] = relationship(viewonly=True)


@certified()
class PaperVote(Model):
    """What one person entered as decided outside Govern. It counts once a second person has ``confirmed`` it.

    It holds one ``PaperDecision`` or a table of them. One with ``profile_id`` or ``tariff_draft_id`` holds none: it has
    no date or number, and only puts that rule or tariff in force. The minutes are attached to it.
    ``earlier``: decided before the cluster was set up in Govern. ``text``: what the members are told.
    """

    __tablename__ = "paper_vote"
    __table_args__ = (CheckConstraint("profile_id IS NULL OR tariff_draft_id IS NULL", name="one_thing"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    profile_id: Mapped[int | None] = mapped_column(ForeignKey("rule_profile.id"))
    tariff_draft_id: Mapped[int | None] = mapped_column(ForeignKey("tariff_draft.id"))
    title: Mapped[str]
    text: Mapped[str]
    source: Mapped[str]
    entered_at: Mapped[datetime] = mapped_column(Instant)
    entered_by_id: Mapped[int]
    entered_by: Mapped[str]
    settled_at: Mapped[datetime | None] = mapped_column(Instant)
    settled_by: Mapped[str] = mapped_column(default="")
    confirmed: Mapped[bool] = mapped_column(default=False)
    earlier: Mapped[bool] = mapped_column(default=False, server_default=false())
    undo_asked_by_id: Mapped[int | None]
    undo_asked_by: Mapped[str | None]
    undo_reason: Mapped[str | None]
    undone_at: Mapped[datetime | None] = mapped_column(Instant)
    undone_by: Mapped[str | None]

    @property
    def stands(self) -> bool:
        """Whether it was confirmed, and has not been undone."""
        return self.confirmed and self.undone_at is None
