# Parameters for warehouse.launch.py: a carton in the aisle of site.yaml.
/**:
  ros__parameters:
    sim:
      obstacles: ['8.0 0.2 0.3 box']  # x, y and radius [m]
