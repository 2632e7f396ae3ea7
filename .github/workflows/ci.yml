# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

name: ci

on:
  push:
  pull_request:

jobs:
  ros:
    name: ROS 2 ${{ matrix.distro }}, ${{ matrix.install }} install
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        distro: [jazzy, kilted, lyrical]
        install: [symlink, copy]
    container: ros:${{ matrix.distro }}
    env:
      ROS_DOMAIN_ID: 77
      ROS_AUTOMATIC_DISCOVERY_RANGE: LOCALHOST
    defaults:
      run:
        shell: bash
        working-directory: workspace
    steps:
      - uses: actions/checkout@v4
        with:
          path: workspace/src/robot_swarm_orch
          fetch-depth: 0  # some tests run earlier releases
      - name: Install the dependencies
        run: |
          apt-get update
          apt-get install -qy --no-install-recommends python3-openssl python3-pip prometheus
          rosdep update --include-eol-distros --rosdistro "$ROS_DISTRO"
          rosdep install --from-paths src --ignore-src --default-yes
          git config --global --add safe.directory "$PWD/src/robot_swarm_orch"
          # The packages of docs/installation.md, "On Ubuntu 24.04". Lyrical's Ubuntu has NumPy 2.
          numpy=$([ "$ROS_DISTRO" = lyrical ] && echo numpy || echo "numpy<2" )
          python3 -m pip install --user --break-system-packages "$numpy" onnxruntime onnx \
            "fastapi>=0.115.0" "pydantic>=2.9.0" "starlette>=0.37.2" "uvicorn>=0.36.0" \
            "httptools>=0.6.1" "uvloop>=0.19.0" "websockets>=13.0" "PyJWT[crypto]>=2.7.0" \
            "paho-mqtt>=2.0" "pymodbus>=3.10" "aio-pika>=9.4" "nats-py>=2.9"
      - name: Build
        run: |
          # shellcheck source=/dev/null
          source "/opt/ros/$ROS_DISTRO/setup.bash"
          colcon build ${{ matrix.install == 'symlink' && '--symlink-install' || '' }} \
            --event-handlers console_direct+
      - name: Test
        run: |
          source install/setup.bash
          colcon test --event-handlers console_direct+ --return-code-on-test-failure
          colcon test-result --verbose
          # The longer tests of the launch files, which the wheels cannot run.
          colcon test --return-code-on-test-failure --pytest-args test/launch
      - name: Look at it as a user
        run: |
          source install/setup.bash
          ros2 interface show robot_swarm_orch/msg/RobotReport
          ros2 pkg executables robot_swarm_orch
          ros2 launch robot_swarm_orch warehouse.launch.py --show-args

  no_ros:
    name: no ROS, Python ${{ matrix.python }}, ${{ matrix.distro }} wheels
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        python: ['3.12', '3.13', '3.14']
        distro: [jazzy]
        include:
          - python: '3.13'
            distro: kilted
    env:
      SWARM_ROS_DISTRO: ${{ matrix.distro }}
      SWARM_PYTHON: python${{ matrix.python }}  # ./swarm would prefer the newest
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0  # some tests run earlier releases
      - uses: actions/setup-python@v5
        with:
          python-version: ${{ matrix.python }}
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run test

  platforms:
    name: platform ${{ matrix.platform }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - platform: oldest
            python: '3.12'
          - platform: ubuntu
            python: '3.12'
          - platform: newest
            python: '3.14'
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with:
          python-version: ${{ matrix.python }}
      - name: A small fleet, and on ubuntu the manual's installation
        run: .ci/platforms ${{ matrix.platform }}
      - name: The tests that need no DDS
        run: >-
          .ci/platforms ${{ matrix.platform }} --quick -m 'not dds' test/util test/coordinator test/edge
          test/routing test/raft test/sim test/site test/coordinator/right_of_way
