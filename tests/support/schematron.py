"""Run the official rules of EN 16931 (as Factur-X ships them) over an e-invoice; prints the codes that refuse it.

A program of its own: Saxon keeps threads that would outlive a test.
"""

import re
import sys
from pathlib import Path

import facturx
from saxonche import PySaxonProcessor

RULES = Path(facturx.__file__).parent / "xsd_and_schematron" / "facturx-en16931"


def main(file):
    rules = next(RULES.rglob("*.xsl*"))
    with PySaxonProcessor(license=False) as saxon:
        compiled = saxon.new_xslt30_processor().compile_stylesheet(stylesheet_file=str(rules))
        report = compiled.transform_to_string(source_file=file)
    if "schematron-output" not in report:
        raise SystemExit("the rules gave no report")
    for failed in re.findall(r"<svrl:failed-assert.*?</svrl:failed-assert>", report, re.DOTALL):
        said = re.search(r"<svrl:text>(.*?)</svrl:text>", failed, re.DOTALL).group(1)
        print(re.search(r"\[?([A-Z]+(?:-[A-Z0-9]+)+)\]?", said).group(1))  # noqa: T201 - its answer


main(sys.argv[1])
