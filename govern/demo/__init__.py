"""The demo: the story of the Aurel Coast Health Cluster, told through the areas' own actions.

Every date is an offset from the seeding day D, so that open votes, running clocks and overdue dues exist on any day.
Nothing is written behind the actions' back: what you see in the demo is what the product does.
The first start waits for this story, so what only tests need belongs in ``tests/support/long_story``.
"""
