"""Who belongs and who acts: members, accounts, bodies, their interests, and whoever runs the installation."""
