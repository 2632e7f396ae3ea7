# Parameters for tutorial_fleet.yaml.
/**:
  ros__parameters:
    sim:
      load_s: 1.0  # duration of a simulated pick or drop [s]
