"""The pages of by-laws and of votes held on paper, each module with a blueprint of its own."""

from govern.voting.bylaws.routes import bodies, statutes, versions
