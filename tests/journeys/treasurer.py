"""The one person who looks after the money of a new cluster, and her clock."""

import re
from datetime import timedelta

from govern.kernel import clock
from tests.journeys.conftest import Visitor
from tests.support.factories import ZONE


class Treasurer(Visitor):
    """Counts what is pressed, and types no figure a second time."""

    presses = 0
    choices = 0
    typed = frozenset()

    def press(self, name, **how):
        self.presses += 1
        super().press(name, **how)

    def tick(self, selector):
        self.choices += 1
        self.page.locator(selector).check()

    def untick(self, selector):
        self.choices += 1
        self.page.locator(selector).uncheck()

    def type_in(self, **fields):
        for name, text in fields.items():
            self.page.locator(f"main [name={name}]").first.fill(text)

    def come_back(self):
        """Months later: sign in again."""
        self.presses += 1
        self.sign_in("Ada Reis")

    def fill(self, label, text):
        """Type into the field with this label."""
        if re.search(r"\d", text):
            assert text not in self.typed, f"{text} is typed twice"
            self.typed |= {text}
        self.page.get_by_label(label, exact=True).first.fill(text)

    def upload(self, *files):
        """Choose files in the page's form."""
        self.choices += 1
        self.page.set_input_files(
            "input[type=file]", [{"name": name, "mimeType": "", "buffer": data} for name, data in files]
        )

    def wait_for(self, address):
        """Until the browser stands at ``address`` by itself."""
        self.page.wait_for_url(re.compile(re.escape(address)))
        self.check()


def at(house, day):
    """Put the clock forward to the morning of a day."""
    house.ahead = timedelta()
    house.ahead = timedelta(days=(day - clock.today(ZONE)).days)
