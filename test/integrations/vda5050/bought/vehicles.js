// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0
//
// Runs virtual vehicles of vda-5050-lib: node vehicles.js BROKER_URL VEHICLES.json
// The file lists them: {"serial": "001", "x": 0, "y": 0, "theta": 0, "map": "hall", "node": "a"}.
// Each line of the output is one pose: [seconds, serial, x, y].
const { readFileSync } = require('fs');
const { AgvController, VirtualAgvAdapter } = require('vda-5050-lib');

const [brokerUrl, path] = process.argv.slice(2);
const PERIOD_MS = 200;

async function start({ serial, x, y, theta, map, node }) {
  const controller = new AgvController(
    { manufacturer: 'RobotCompany', serialNumber: serial },
    { interfaceName: 'uagv', transport: { brokerUrl }, vdaVersion: '2.0.0' },
    { agvAdapterType: VirtualAgvAdapter, publishVisualizationInterval: 500 },
    { initialPosition: { mapId: map, x, y, theta, lastNodeId: node }, vehicleSpeed: 1.0 });
  await controller.start();
  setInterval(() => {
    const at = controller.currentState.agvPosition;
    console.log(JSON.stringify([Date.now() / 1000, serial, at.x, at.y]));
  }, PERIOD_MS);
}

Promise.all(JSON.parse(readFileSync(path, 'utf8')).map(start)).then(
  () => console.log('"ready"'),
  (error) => { console.error(error); process.exit(1); });
