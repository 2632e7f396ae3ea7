# Sites that run on this machine, each with its own coordinators, topics, log and ROS domain.
# ros2 launch robot_swarm_orch shards.launch.py shards_file:=<this file>, or swarm shards run <this file>.
shards:                             # one entry per site id (letters, digits, underscores)
  north:                            # topics are /fleet/north/...
    site: site.yaml                 # site file, relative to this file
    domain: 21                      # ROS domain, 0 to 101; no two shards share one
    robots: 10                      # simulated robots; for real robots, set robot_ids instead
    cluster_id: north               # id of the Raft cluster; choose a new one when restoring a backup
  south:                            # a second site, isolated from the first
    site: site.yaml                 # shards may share a site file
    domain: 22                      # its own domain
    robots: 10                      # simulated robots
    cluster_id: south               # its own log
    seed: 2                         # random seed of the simulation
