"""Small Word files, as the people of the demo would write them."""

from html import escape
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile

SCHEMAS = "http://schemas.openxmlformats.org"
CONTENT_TYPES = f"""<Types xmlns="{SCHEMAS}/package/2006/content-types">
<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
<Override PartName="/word/document.xml"
 ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/>
</Types>"""
RELATIONSHIPS = f"""<Relationships xmlns="{SCHEMAS}/package/2006/relationships">
<Relationship Id="rId1" Type="{SCHEMAS}/officeDocument/2006/relationships/officeDocument" Target="word/document.xml"/>
</Relationships>"""


def write_word_file(text: str) -> bytes:
    """Make a paragraph of each line. Those that begin with # are headings."""
    body = "".join(_paragraph(line) for line in text.splitlines())
    document = f'<w:document xmlns:w="{SCHEMAS}/wordprocessingml/2006/main"><w:body>{body}</w:body></w:document>'
    file = BytesIO()
    with ZipFile(file, "w", ZIP_DEFLATED) as archive:
        archive.writestr("[Content_Types].xml", CONTENT_TYPES)
        archive.writestr("_rels/.rels", RELATIONSHIPS)
        archive.writestr("word/document.xml", document)
    return file.getvalue()


def _paragraph(line: str) -> str:
    layout = '<w:spacing w:after="160"/>'
    font = '<w:rFonts w:ascii="Calibri" w:hAnsi="Calibri"/>'
    if line.startswith("# "):
        layout += '<w:outlineLvl w:val="0"/>'
        font += '<w:b/><w:sz w:val="28"/>'
    words = escape(line.removeprefix("# "))
    return f"<w:p><w:pPr>{layout}</w:pPr><w:r><w:rPr>{font}</w:rPr><w:t>{words}</w:t></w:r></w:p>"
