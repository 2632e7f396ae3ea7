// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0
//
// A master control of vda-5050-lib that a test controls: node scripted_master.js BROKER_URL SERIAL
// Each line of the input is ["order", order] or ["action", type]. Each line of the output is what
// the library concluded from the vehicle's states, which it validates.
const { createInterface } = require('readline');
const { MasterController } = require('vda-5050-lib');

const [brokerUrl, serialNumber] = process.argv.slice(2);
const agv = { manufacturer: 'KIT', serialNumber };
const say = (...what) => console.log(JSON.stringify(what));
const master = new MasterController(
  { interfaceName: 'uagv', transport: { brokerUrl }, vdaVersion: '2.0.0' }, {});

const commands = {
  order: (order) => master.assignOrder(agv, order, {
    onOrderProcessed: (error, cancelled, active) => say(
      error ? error.errorType : cancelled ? 'cancelled' : active ? 'waits' : 'done', order.orderId),
  }),
  action: (actionType) => master.initiateInstantActions(agv, {
    actions: [{ actionId: master.createUuid(), actionType, blockingType: 'HARD' }],
  }, {
    onActionStateChanged: (state) => say(state.actionStatus, actionType),
    onActionError: (error) => say(error.errorType, actionType),
  }),
};

master.start().then(() => {
  say('started', '');
  createInterface({ input: process.stdin }).on('line', (line) => {
    const [command, argument] = JSON.parse(line);
    commands[command](argument);
  }).on('close', () => process.exit(0));
});
