"""Figures that members declare, such as beds or turnover. They are typed like any amount."""

import re

from flask_babel import gettext as _
from wtforms import IntegerField
from wtforms.widgets import TextInput

from govern.kernel.errors import InputError
from govern.services.cluster.queries import get_cluster
from govern.web.amounts import read_number


def read_figure(text: str) -> str:
    """Return a figure as it is stored, "760000" for "760.000,00"; InputError where it could be two numbers."""
    return re.sub(r"(?<=\d)\.0+$", "", read_number(text.strip(), get_cluster().currency))


class FigureField(IntegerField):
    """A whole number that may be written with separators."""

    # A browser's field for numbers would read the separators in its own way.
    widget = TextInput()

    def process_formdata(self, valuelist: list[str]) -> None:
        if not valuelist:
            return
        self.data = None
        try:
            self.data = int(read_figure(valuelist[0]))
        except InputError as unclear:
            raise ValueError(unclear.faults[0]) from None
        except ValueError:
            raise ValueError(_("Enter a whole number.")) from None
