"""The views of tasks. Importing a module adds its views to the blueprint."""

from govern.tasks.routes import editing, goal_pages, lists, task_page
