"""Signs that a file stores as something else: as letters of a symbol font, or as raised figures. Pure."""

import re

from govern.texts.layout import BULLET, UNKNOWN

FIGURES = "0123456789+-\u2212"
RAISED = str.maketrans(FIGURES, "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻")
LOWERED = str.maketrans(FIGURES, "₀₁₂₃₄₅₆₇₈₉₊₋₋")

_SYMBOL = {ord(sign): sign for sign in "!#%&()+,./0123456789:;<=>?[]_{|}"} | {
    0x2D: "-",
    0x44: "Δ",
    0x53: "Σ",
    0x57: "Ω",
    0x61: "\u03b1",
    0x62: "β",
    0x64: "δ",
    0x67: "\u03b3",
    0x6D: "µ",
    0x70: "π",
    0x73: "\u03c3",
    0xA3: "≤",
    0xAC: "←",
    0xAE: "→",
    0xB0: "°",
    0xB1: "±",
    0xB3: "≥",
    0xB4: "\u00d7",
    0xB7: BULLET,
    0xB8: "÷",
    0xB9: "≠",
    0xBB: "≈",
}
_WINGDINGS = {
    0x4A: "☺",
    0x6F: "☐",
    0xA7: "▪",
    0xA8: "☐",
    0xE0: "→",
    0xE8: "→",
    0xFB: "✗",
    0xFC: "✓",
    0xFD: "☒",
    0xFE: "☑",
}
_KNOWN = {"symbol": _SYMBOL, "wingdings": _WINGDINGS}
_SYMBOL_FONT = re.compile(r"symbol|wingdings( ?[23])?|webdings|marlett|mt extra|monotype sorts|(itc )?zapf ?dingbats")
_STORED_AS_LETTER = re.compile("[!-\x9f\xa1-\xff\uf020-\uf0ff]")
"""Word stores a sign of such a font under its place in the font, or under that place plus F000."""
_MEANINGLESS = re.compile("[\ue000-\uf8ff\ufffd]")
"""What has a meaning only in some private font, or was lost before the file was saved."""


def read_signs(text: str, font: str) -> str:
    """Return what a text in this font shows. ``UNKNOWN`` stands for each sign that cannot be told."""
    font = font.strip("'\" ").lower()
    if _SYMBOL_FONT.fullmatch(font):
        signs = {ord(" "): " "} | _KNOWN.get(font, {})
        text = _STORED_AS_LETTER.sub(lambda stored: signs.get(ord(stored[0]) & 0xFF, UNKNOWN), text)
    return _MEANINGLESS.sub(UNKNOWN, text)


def is_figure(text: str) -> bool:
    return bool(text.strip()) and not text.strip().strip(FIGURES)
