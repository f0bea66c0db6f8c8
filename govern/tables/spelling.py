"""Whether a word is spelled as some language would spell it, or looks like one that was read in the wrong encoding.

Libraries that detect encodings need a page of prose. A list of members may have a single name with accents, and there
they take Western files for Central European ones. These rules only decide whether to ask, and in which order.
"""

import re
import unicodedata

_SIGN_IN_WORD = re.compile(
    r"[^\W\d_][¡¢£¤¥¦§¨©«¬¯±¶¸»¼½¾¿×÷‚„†‡ˆ‰‹›˜ƒˇ˘˙˛˝\u2500-\u259f\x80-\x9f][^\W\d_]"  # noqa: RUF001 - the signs themselves
)
_NOT_WESTERN = re.compile(
    "|".join(
        (
            # Turkish ğ, dotless i and ş; Croatian đ, Czech ý, Romanian ţ, and Baltic š and ž.
            "[ðýþ]",
            # Polish ł, ą, ż, ń, ś and ę, and Slovak ľ.
            "[³¹¿¾][a-z]{2}|[a-z]{2}[³¹¿¾]|^[£¯¼][a-zó]{2}|ñ(?![aeiouáéíóú])[a-z]|[a-z]{2}añ$|œ[cmnprw]|(cz|rz|sz)ê",
            # Croatian and Czech č and ć.
            "è([aeioukáí]|n[aouí]|ni(?!a))|iæ$|æ[au]|æi(?!sk)|[šž].{0,40}[èæøìù]|[èæøìù].{0,40}[šž]",
            "^è[ltv]|èj|[aiou]æ|eæe",
            # Czech ě, ů and ř. No Western language has their stand-ins and an acute accent in one word.
            "[øìùè].{0,40}[áí]|[áí].{0,40}[øìùè]|[tv]øe",
            "[a-z][ìù][a-z]|[aiou]ø(?!er|st|y)[a-z]|ø[áíé]|^pø[ei]",
            # Hungarian ő and ű. Portuguese has õ only before e, and French û in few words.
            "õ(?![e])|(?<![aeo])û[bdgjknsvz]",
            # Romanian ş, which Western text has only in abbreviations such as nº.
            "[a-z]{2}º[a-z]|^ª[a-z]",
            # Romanian ă and Latvian ē, in places where Portuguese and French have no ã or ç.
            "ã[b-df-hj-np-rt-y]|(ic|al|ar|ez|sc|[aâ]n|iv|at)ã$|ç[b-df-hj-np-tv-z]",
            # No language runs so many accents together.
            "[à-ÿ]{4}",
        )
    )
)
_ICELANDIC = re.compile("[ðýþ].{0,40}[áéíóúæ]|[áéóúæ].{0,40}[ðþ]|(?<!b)ður$|urðss")
_ALPHABETS = {
    "cp1250": ("čćđšž", "áäčďéěíĺľňóôŕřšťúůýž", "ąćęłńóśźż", "áéíóöőúüű", "ăâîşţ", "çë", "äöüß"),
    "cp1254": ("âçğıîöşûü\u0307", "äöüß"),
    "cp1257": ("ąčęėįšųūž", "āčēģīķļņšūž", "äõöüšž"),
}
"""The accented letters of each language that is written in an encoding. One word keeps to one language."""
_ALPHABETS["cp852"] = _ALPHABETS["cp1250"]
_SCRIPTS = {
    "cp1251": ("CYRILLIC",),
    "cp1253": ("GREEK",),
    "cp1255": ("HEBREW",),
    "cp1256": ("ARABIC",),
    "cp874": ("THAI",),
    "cp932": ("CJK", "HIRAGANA", "KATAKANA", "IDEOGRAPHIC"),
    "cp949": ("HANGUL",),
    "cp950": ("CJK",),
    "gb18030": ("CJK",),
}
"""How Unicode's names of the letters begin, for the encodings of other scripts than the Latin one."""
_MISPLACED = re.compile(
    # A final letter inside a Greek or a Hebrew word, and a Thai or Cyrillic sign that cannot begin one.
    r"ς\w|[ךםןףץ]\w|^[\u0e30-\u0e3a\u0e45-\u0e4eъьыЪЬЫ]"  # noqa: RUF001 - the letters themselves
)
SHORTEST_FOREIGN = 3
"""From this length on, no Latin word consists only of accented letters and signs."""


def is_likely(word: str, encoding: str) -> bool:
    """Tell whether a word may have been meant as it reads in this encoding. Signs and figures alone always may."""
    letters = [letter for letter in word if letter.isalpha()]
    foreign = [letter for letter in letters if not letter.isascii()]
    if _SIGN_IN_WORD.search(word):
        return False
    if encoding in _SCRIPTS:
        return not foreign or _keeps_to_script(word, foreign, encoding)
    if foreign and len(foreign) == len(letters) and len(word.strip("«»“”„‘’…")) >= SHORTEST_FOREIGN:  # noqa: RUF001
        return False
    small = word.lower()
    if encoding in _ALPHABETS:
        accented = set("".join(foreign).lower()) - {"i"}
        return any(accented <= set(alphabet) for alphabet in _ALPHABETS[encoding])
    return not _NOT_WESTERN.search(small) or bool(_ICELANDIC.search(small))


def _keeps_to_script(word: str, foreign: list[str], encoding: str) -> bool:
    if not all(unicodedata.name(letter, "").startswith(_SCRIPTS[encoding]) for letter in foreign):
        return False
    if _MISPLACED.search(word):
        return False
    has_latin = any(letter.isascii() for letter in word)
    # Languages without spaces put Latin names right beside their own words, but never a letter or two into them.
    if has_latin and (len(foreign) < SHORTEST_FOREIGN or re.search("[a-z][^a-z]{1,2}[a-z]", word)):
        return False
    return word in {word.lower(), word.upper(), word.title()} or has_latin
