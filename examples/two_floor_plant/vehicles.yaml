vehicles:
  - robot: agv1
    manufacturer: KIT
    serial_number: '0001'
    version: '2.1'
    maps: [{level: ground, map_id: ground}, {level: upper, map_id: upper}]
