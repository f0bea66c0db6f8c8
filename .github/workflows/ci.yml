name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 0"

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages. --init reaps the servers that the tests kill.
    container:
      image: python:3.15-slim-bookworm
      options: --init
    timeout-minutes: 180
    steps:
      # Without git, the checkout would be a plain folder, and some tests read the history. Node.js needs libatomic1.
      - run: apt-get update && apt-get install -y --no-install-recommends git libatomic1
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - if: github.event_name != 'schedule'
        run: .ci/run
      # Once a week, every test runs. The programs of others that some of them talk to need Node.js and hledger.
      - if: github.event_name == 'schedule'
        uses: actions/setup-node@v7
        with:
          node-version: 26
      - if: github.event_name == 'schedule'
        run: apt-get update -q && apt-get install -q -y hledger && tests/peers/install && .ci/run --all

  # What the README promises: Python and git, without root, Pango, a compiler, PostgreSQL or a browser.
  plain:
    runs-on: ubuntu-latest
    container:
      image: python:3.15-slim
      options: --init
    timeout-minutes: 30
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: useradd --create-home newcomer && chown -R newcomer .
      - run: runuser -u newcomer -- python3 run.py test
