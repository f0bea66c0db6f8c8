"""The pages of decisions on paper."""

from govern.paper_decisions.routes import confirming, entering, meetings
