"""The pages of moving in."""

from govern.moving_in.routes import board, checklist, earlier_holders, old_minutes, tables
