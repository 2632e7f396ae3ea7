# syntax=docker/dockerfile:1
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
#
# One image for all nodes and for `swarm`; see docs/how_to/containers.md.
# Build it from the repository root:
#   docker build -f deploy/Dockerfile -t robot_swarm_orch:0.5.0 .
#
# Tags can move. For a reproducible build, pin the digest:
#   --build-arg PYTHON=python:3.14-slim-trixie@sha256:...
ARG PYTHON=python:3.14-slim-trixie

FROM ${PYTHON} AS build
RUN apt-get update \
 && apt-get install --yes --no-install-recommends g++ \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /source
ARG ROS=jazzy
COPY requirements requirements
# Pin the tested versions. pip allows no extras in a constraints file.
RUN sed -E 's/\[[a-z]+\]//' requirements/python.txt requirements/build.txt \
      "requirements/ros-${ROS}.txt" > /pins.txt
# Older pip versions read the first variable for build dependencies, newer ones the second.
ENV PIP_CONSTRAINT=/pins.txt PIP_BUILD_CONSTRAINT=/pins.txt PIP_DISABLE_PIP_VERSION_CHECK=1
# The image has no C++ nodes, and their messages would double the time to build.
ENV SWARM_ROS_DISTRO=${ROS} SWARM_CPP_MESSAGES=0
# The ROS wheels lack tf2_msgs. It is built with the tools that build the package's own messages.
COPY setup_interfaces.py setup_requirements.py ./
COPY robot_swarm_orch/util/dependencies.py robot_swarm_orch/util/
COPY bootstrap/tf_messages.py bootstrap/
RUN --mount=type=cache,target=/root/.cache/pip \
    python -m venv /opt/fleet \
 && python -m venv /tools && . /tools/bin/activate \
 && pip install setuptools \
 && python -c 'import setup_requirements as setup; \
print(*setup.get_requires_for_build_wheel(), sep="\n")' > /tools.txt \
 && pip install --no-compile --requirement /tools.txt \
 && python bootstrap/tf_messages.py /tools/tf2_msgs /opt/fleet \
 && rm -r /tools
COPY . .
# Large optional packages, such as "onnxruntime" for robots with cameras.
ARG MORE=""
RUN --mount=type=cache,target=/root/.cache/pip \
    /opt/fleet/bin/pip install ".[ros,bags,brokers,doors,oidc,opcua,planner,xacro]" ${MORE}

FROM ${PYTHON}
# The home directory holds logs and data; a volume mounted there inherits its owner.
RUN useradd --uid 10001 --user-group --no-create-home --home-dir /var/lib/fleet fleet \
 && install --directory --owner fleet --group fleet --mode 755 /var/lib/fleet
COPY --from=build /opt/fleet /opt/fleet
# UDP only: DDS would otherwise try shared memory, which containers do not share.
# Non-blocking: packets for an unreachable host must not block the node.
# Only the traffic planner uses Numba, unless NUMBA_DISABLE_JIT is 0.
ENV PATH=/opt/fleet/bin:${PATH} \
    AMENT_PREFIX_PATH=/opt/fleet \
    FASTDDS_BUILTIN_TRANSPORTS="UDPv4?non_blocking=true" \
    NUMBA_CACHE_DIR=/var/lib/fleet/.cache/numba \
    NUMBA_DISABLE_JIT=1 \
    PYTHONUNBUFFERED=1
USER 10001:10001
WORKDIR /var/lib/fleet
CMD ["swarm", "--help"]
