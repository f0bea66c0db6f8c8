"""The pages of moving in."""

from govern.moving_in.routes import checklist, earlier_holders, old_minutes, tables, typed_offices
