"""The views of complaints and cases. Importing a module adds its views to the blueprint."""

from govern.conduct.routes import cases, complaining, copies, office
