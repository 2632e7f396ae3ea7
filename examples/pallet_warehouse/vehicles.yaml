vehicles:
  - robot: agv1
    manufacturer: KIT
    serial_number: '0001'
    version: '2.1'
