"""The views of reviews. Importing a module adds its views to the blueprint."""

from govern.reviews.routes import briefs, certificates, days, deputies, entries, letters, reviews, years
