type: 'rosdoc2 config'
version: 1

---

settings:
  generate_package_index: false
  # The public API is in docs/reference/python_api.md. Any other build type than ament_python keeps
  # sphinx-apidoc from writing a page for each internal module.
  override_build_type: 'ament_cmake'
builders:
  - sphinx:
      name: 'robot_swarm_orch'
      sphinx_sourcedir: 'docs'
      output_dir: ''
