"""The views of bodies and seats. Importing a module adds its views to the blueprint."""

from govern.people.bodies.routes import bodies, corrections, seats, treasurer
