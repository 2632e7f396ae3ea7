# Groups this package's /diagnostics into robots, coordinators and host processes.
#   ros2 run diagnostic_aggregator aggregator_node --ros-args --params-file <this file>
analyzers:                          # name of the aggregator's node
  ros__parameters:
    path: Fleet                     # all items appear under /Fleet
    pub_rate: 1.0                   # the rate at which the nodes publish [Hz]
    robots:                         # status of each robot, and of the edge node on a real robot
      type: diagnostic_aggregator/GenericAnalyzer  # an item for each name, sorted
      path: Robots                  # shown as /Fleet/Robots/<robot> robot
      regex: ['^/[A-Za-z][A-Za-z0-9_]*/(robot|edge)$']  # /r001/robot, /r001/edge
      timeout: 5.0                  # a robot is STALE after this time without a status [s]
    coordinators:                   # status of each coordinator
      type: diagnostic_aggregator/GenericAnalyzer  # an item for each coordinator
      path: Coordinators            # shown as /Fleet/Coordinators/coordinator_c1
      startswith: ['/coordinator']  # /coordinator_c1
      timeout: 5.0                  # [s]
    hosts:                          # processes that host many simulated robots
      type: diagnostic_aggregator/GenericAnalyzer  # an item for each process
      path: Hosts                   # shown as /Fleet/Hosts/edge_1
      startswith: ['/edge', '/sim', '/viz']  # /edge_1, /sim, /viz
      timeout: 5.0                  # [s]
