# The only tests that run once more after a failure: test id without parameters, and the reason.
# The first failure is still printed. A test belongs here only if its result depends on something
# that it cannot control or wait for. A race in a test or in the product is fixed, not listed.

test/nodes/test_discovery.py::test_a_process_that_joins_hears_those_that_run_before_long: >-
  It tells two Fast DDS announcement periods apart by wall-clock time. A process that the machine
  stalls for a second looks like the slow period.

test/evaluation/demo/test_demo_over_dds.py::test_after_a_reset_in_a_fault_the_demo_starts_again_and_no_tick_is_late: >-
  It holds the demo to its limits on CPU time, which a busy host of a virtual machine inflates.
