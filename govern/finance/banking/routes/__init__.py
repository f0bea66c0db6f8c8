"""The pages of the bank: accounts, imports of files and of past payments, and the open and booked lines."""

from govern.finance.banking.routes import accounts, booked_lines, imports, lines, open_lines
