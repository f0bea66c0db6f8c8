"""How a file is shown. Equal files share one rendering, so a copy of a paper needs no new reading."""

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.extensions import Model
from govern.services.audit.models import certified


# A wrong upload must leave none of its words behind, so the log holds only the hash of the layout.
@certified(without=("layout",))
class Rendering(Model):
    """What was read from a file when it was first uploaded. A later release may read it differently.

    ``layout``: a ``govern.texts.layout.Layout`` as JSON. ``pages``: of a PDF, and otherwise 0.
    """

    __tablename__ = "rendering"

    id: Mapped[int] = mapped_column(primary_key=True)
    file_sha256: Mapped[str] = mapped_column(unique=True)
    layout: Mapped[str] = mapped_column(deferred=True)
    layout_sha256: Mapped[str]
    pages: Mapped[int]


@certified()
class RenderingPicture(Model):
    """A page of a PDF, or a picture that is embedded in another kind of document."""

    __tablename__ = "rendering_picture"

    rendering_id: Mapped[int] = mapped_column(ForeignKey("rendering.id"), primary_key=True, autoincrement=False)
    number: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    file_id: Mapped[int] = mapped_column(ForeignKey("stored_file.id"))
