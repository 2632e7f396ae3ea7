# The only tests that run once more after a failure: test id without parameters, and the reason.
# The first failure is still printed. A test belongs here only if its result depends on something
# that it cannot control or wait for. A race in a test or in the product is fixed, not listed.

test/nodes/test_discovery.py::test_a_process_that_joins_hears_those_that_run_before_long: >-
  It tells two Fast DDS announcement periods apart by wall-clock time. A process that the machine
  stalls for a second looks like the slow period.
