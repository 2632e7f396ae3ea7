# syntax=docker/dockerfile:1
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
#
# One image for every kind of process of a fleet, and for `swarm`; docs/how_to/deploy.md. From the root
# of the sources:
#   docker build -f deploy/Dockerfile -t robot_swarm_orch:0.2.0 .
#
# A tag may point to other bytes tomorrow. To build the same image again, name the digest, too:
#   --build-arg PYTHON=python:3.12-slim-bookworm@sha256:...
ARG PYTHON=python:3.12-slim-bookworm

FROM ${PYTHON} AS build
RUN apt-get update \
 && apt-get install --yes --no-install-recommends g++ \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /source
ARG ROS=jazzy
COPY requirements requirements
# The versions that the project is tested with. pip takes no extras in such a list.
RUN sed -E 's/\[[a-z]+\]//' requirements/python.txt requirements/build.txt \
      "requirements/ros-${ROS}.txt" > /pins.txt
COPY . .
# What few need and is large, such as "numba onnxruntime" for robots with cameras.
ARG MORE=""
# Of the two names of one thing, older pips know the first and newer ones the second.
ENV PIP_CONSTRAINT=/pins.txt PIP_BUILD_CONSTRAINT=/pins.txt PIP_DISABLE_PIP_VERSION_CHECK=1
RUN --mount=type=cache,target=/root/.cache/pip \
    python -m venv /opt/fleet \
 && SWARM_ROS_DISTRO="${ROS}" /opt/fleet/bin/pip install \
      ".[ros,brokers,doors]" mcap ${MORE}

FROM ${PYTHON}
# Its home takes logs and data; a volume that is mounted there is his, too.
RUN useradd --uid 10001 --user-group --no-create-home --home-dir /var/lib/fleet fleet \
 && install --directory --owner fleet --group fleet --mode 755 /var/lib/fleet
COPY --from=build /opt/fleet /opt/fleet
# Containers of one machine have no memory in common, though DDS takes them for neighbours that do.
ENV PATH=/opt/fleet/bin:${PATH} \
    AMENT_PREFIX_PATH=/opt/fleet \
    FASTDDS_BUILTIN_TRANSPORTS=UDPv4 \
    NUMBA_DISABLE_JIT=1 \
    PYTHONUNBUFFERED=1
USER 10001:10001
WORKDIR /var/lib/fleet
CMD ["swarm", "--help"]
