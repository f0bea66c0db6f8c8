"""What to say where Pango, which sets the text of PDF files, is missing."""

import sys

from govern.kernel.messages import gettext as _


def installation_advice(platform: str = sys.platform) -> str:
    if platform == "darwin":
        # Only Homebrew's own Python looks for libraries in Homebrew's folder.
        return _(
            "PDF files cannot be created. On macOS, run “brew install pango”. Then start Govern with "
            "DYLD_FALLBACK_LIBRARY_PATH=$(brew --prefix)/lib"
        )
    return _(
        "PDF files cannot be created. On Debian, run: apt install libpango-1.0-0 libpangoft2-1.0-0 libharfbuzz-subset0"
    )
