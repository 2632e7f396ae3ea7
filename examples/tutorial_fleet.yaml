# The fleet of the tutorials: ./swarm shards run examples/tutorial_fleet.yaml
shards:
  warehouse:
    site: tutorial_site.yaml
    domain: 77  # the ROS domain of ./swarm
    robots: 2  # simulated
    params_file: tutorial_params.yaml
