# The skips that .ci/run accepts (pytest --strict-skips). Any other skip fails the run,
# but for those of tests in another tier.
#   tests:   shell pattern for the test id, or for the path of a module that is skipped as a whole
#   message: a part of the skip's message
#   why:     why CI cannot or need not run it
#   when:    always (the default), not x86_64, or not root

# The ROS 2 wheels lack these packages. The workflow's jobs in ROS containers have a full ROS 2.
- tests: test/launch/*
  message: comes with a ROS installation
  why: launch, launch_ros and launch_testing are not among the wheels.
- tests: test/operations/bringup/test_middleware_over_dds.py::*
  message: rmw_cyclonedds_cpp comes with a ROS installation
  why: The wheels have only Fast DDS.
- tests: test/nodes/*
  message: comes with Nav2
  why: nav2_msgs and bond are not among the wheels.

- tests: test/evaluation/benchmarks/test_traffic_peers.py::*
  message: pypibt is not installed
  why: A planner that only a benchmark compares with; it is installed from its repository.
- tests: test/evaluation/benchmarks/test_bench_plans.py::*
  message: PyVRP is not installed
  why: A solver that only benchmarks compare with.
- tests: test/integrations/vda5050/test_schemas.py::*
  message: name their folder in VDA5050_SCHEMAS
  why: No pinned package ships the schemas of VDA 5050 2.0 and 3.0. Those of 2.1 are checked.
- tests: test/integrations/vda5050/test_drawn_vehicles.py::*
  message: name their folder in VDA5050_SCHEMAS
  why: As above.

- tests: test/deploy/*
  message: .ci/deploy --slow
  why: Building the image and booting the units take many minutes; .ci/run --full installs the tools.
- tests: test/deploy/test_units_booted.py*
  message: Debian 13's Python 3.13
  why: The container runs the wheels of the checkout, which may use another Python.
- tests: '*'
  message: the service user cannot read this checkout or Python
  why: A checkout or a Python in a private home folder cannot be run as the user fleet.

# conda-forge has fewer packages for Arm.
- tests: test/sim/*
  message: azebo
  when: not x86_64
  why: Gazebo Ionic may not be installable.
- tests: test/deploy/*
  message: .ci/deploy
  when: not x86_64
  why: Compose, actionlint and Kubernetes may not be installable.

- tests: test/deploy/*
  message: root
  when: not root
  why: Only root can install packages, start containers and change the owners of files.
- tests: '*'
  message: no network namespaces
  when: not root
  why: Ubuntu 24.04 gives users no network namespace.
- tests: '*'
  message: no private tmpfs
  when: not root
  why: Full disks are small tmpfs mounts, and Ubuntu 24.04 gives users no mount namespace.
