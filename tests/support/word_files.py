"""Word files, built from as little XML as the reader needs."""

import io
from zipfile import ZIP_DEFLATED, ZipFile


def word(body, links="", **parts):
    packed = io.BytesIO()
    with ZipFile(packed, "w", ZIP_DEFLATED) as archive:
        for name, xml in {"document": body, **parts}.items():
            archive.writestr(f"word/{name}.xml", f'<root xmlns="urn:word">{xml}</root>')
        archive.writestr("word/_rels/document.xml.rels", f"<Relationships>{links}</Relationships>")
    return packed.getvalue()


def run(words, look=""):
    return f"<r><rPr>{look}</rPr><t>{words}</t></r>"


def line(words, placing="", look=""):
    return f"<p><pPr>{placing}</pPr>{run(words, look)}</p>"


def row(*cells):
    return "<tr>" + "".join(f"<tc>{cell}</tc>" for cell in cells) + "</tr>"


def drawing(number, width=100, description="", crop="", turn=""):
    """A paragraph with the picture of this number in ``word_with_pictures``."""
    return (
        f'<p><r><drawing><inline><docPr descr="{description}"/><graphic><graphicData><pic>'
        f'<blipFill><blip embed="r{number}"/><srcRect {crop}/></blipFill>'
        f'<spPr><xfrm {turn}><ext cx="{width * 9525}"/></xfrm></spPr>'
        "</pic></graphicData></graphic></inline></drawing></r></p>"
    )


def word_with_pictures(body, *pictures):
    numbered = dict(enumerate(pictures, 1))
    links = "".join(f'<Relationship Id="r{number}" Target="media/{number}"/>' for number in numbered)
    return with_files(word(body, links), {f"word/media/{number}": picture for number, picture in numbered.items()})


def with_files(content, files):
    packed = io.BytesIO(content)
    with ZipFile(packed, "a") as archive:
        for name, file in files.items():
            archive.writestr(name, file)
    return packed.getvalue()


def saved(picture, kind="PNG", **options):
    file = io.BytesIO()
    picture.save(file, kind, **options)
    return file.getvalue()
