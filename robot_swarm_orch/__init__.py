# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Consensus-backed orchestration of mobile robot fleets on ROS 2."""

from robot_swarm_orch.util.interrupts import end_quietly, running_program

end_quietly()  # before any slow import

from pkgutil import extend_path  # noqa: E402,I100,I202

from robot_swarm_orch.moved import forward  # noqa: E402
from robot_swarm_orch.util.fast_start import prepare, skip_unused_imports  # noqa: E402

# The generated messages (`robot_swarm_orch.msg`, `.srv`) lie in the install folder, apart from
# these sources when the package was built with --symlink-install or is run from the checkout.
__path__ = extend_path(__path__, __name__)
forward()
_program = running_program()
prepare(_program)
if _program:
    from robot_swarm_orch.util.version_check import check_at_start
    check_at_start(_program)
    skip_unused_imports()
