# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

# Every night: all tests on all platforms, and seeds that no earlier run has tried. A failure names
# its seed. Once the fault is fixed, that seed becomes a short test that runs on every commit.
name: search

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    name: every test, in a new order and with new examples
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0  # some tests run earlier releases
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run --full "--shuffle=$GITHUB_RUN_NUMBER" "--hypothesis-seed=$GITHUB_RUN_NUMBER"

  seeds:
    name: new seeds ${{ matrix.mode }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        mode: ['', --operator, --sites, --sites --breakdowns, --combinations, --vehicles]
    steps:
      - uses: actions/checkout@v4
      - run: >-
          ./swarm verify ${{ matrix.mode }} --seeds 200
          --first-seed "$((100000 + 200 * GITHUB_RUN_NUMBER))"
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: failed-seeds-${{ strategy.job-index }}
          path: failed_seeds
          if-no-files-found: ignore
