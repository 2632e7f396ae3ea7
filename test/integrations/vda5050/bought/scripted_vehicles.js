// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0
//
// Virtual vehicles of vda-5050-lib that a test controls: node scripted_vehicles.js BROKER_URL
// Each line of the input is [command, serial number, argument].
const { writeSync } = require('fs');
const { createInterface } = require('readline');
const { AgvController, VirtualAgvAdapter } = require('vda-5050-lib');

const brokerUrl = process.argv[2];
const vdaVersion = `${process.env.VDA5050_VERSION || '2.0'}.0`;
const vehicles = new Map();
const FATAL = { errorType: 'driveFault', errorLevel: 'FATAL', errorReferences: [] };

// The library throws on a message that arrives while it stops. A real vehicle would miss it.
class Controller extends AgvController {
  subscribe(topic, handler) {
    return super.subscribe(topic, (...message) => this.isOff || handler(...message));
  }

  stop() {
    this.isOff = true;
    return super.stop();
  }
}

const commands = {
  async start(serial, options) {
    const controller = new Controller(
      { manufacturer: 'RobotCompany', serialNumber: serial },
      { interfaceName: 'uagv', transport: { brokerUrl }, vdaVersion },
      { agvAdapterType: VirtualAgvAdapter, publishVisualizationInterval: 200 },
      { initialPosition: { mapId: 'line', x: 0, y: 0, theta: 0, lastNodeId: 'n0' },
        vehicleSpeed: 1.0, tickRate: 10, ...options });
    vehicles.set(serial, controller);
    await controller.start();
  },
  // A new controller, which knows only where it is. It waits until the vehicle has reached x.
  async reboot(serial, x) {
    const old = vehicles.get(serial);
    while (old.currentState.agvPosition.x < x) await new Promise((done) => setTimeout(done, 10));
    const initialPosition = { ...old.currentState.agvPosition, lastNodeId: '' };
    await old.stop();
    await commands.start(serial, { initialPosition });
  },
  // Prints each pose that the vehicle takes: [serial number, x, y, theta].
  trace(serial) {
    const controller = vehicles.get(serial);
    const update = controller.updateAgvPositionVelocity.bind(controller);
    controller.updateAgvPositionVelocity = (at, ...rest) => {
      if (at) writeSync(1, `${JSON.stringify([serial, at.x, at.y, at.theta])}\n`);
      update(at, ...rest);
    };
  },
  // From x on, the safety field is violated for as long as the vehicle tries to drive east.
  obstacle(serial, x) {
    const controller = vehicles.get(serial);
    const adapter = controller._agvAdapter;
    const advance = adapter._advanceTraverse.bind(adapter);
    adapter._advanceTraverse = (interval) => {
      const { agvPosition, safetyState } = controller.currentState;
      const fieldViolation = agvPosition.x >= x && adapter._traverseContext?.endNode.nodePosition.x > agvPosition.x;
      if (fieldViolation !== safetyState.fieldViolation) {
        if (fieldViolation) adapter.stopDriving(true);
        commands.safety(serial, { fieldViolation });
      }
      // On a busy machine, one long step would carry it past the obstacle.
      if (!fieldViolation) advance(Math.min(interval, 0.2));
    };
  },
  safety: (serial, status) => vehicles.get(serial).updateSafetyStatus(
    { eStop: 'NONE', fieldViolation: false, ...status }),
  fatal: (serial, mode) => vehicles.get(serial).updateErrors(FATAL, mode, true),
};

createInterface({ input: process.stdin }).on('line', (line) => {
  const [command, serial, argument] = JSON.parse(line);
  commands[command](serial, argument);
}).on('close', () => process.exit(0));
