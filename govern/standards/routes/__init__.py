"""The views of standards. Importing a module adds its views to the blueprint."""

from govern.standards.routes import (
    checks,
    commitments,
    comparisons,
    corrections,
    documents,
    drafts,
    evidence,
    founding,
    laws,
    letters,
    printing,
    register,
)
