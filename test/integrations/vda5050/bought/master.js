// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0
//
// A master control of vda-5050-lib: node master.js BROKER_URL MANUFACTURER SERIAL ORDERS.json
// It assigns the orders of the file, one when the one before was processed; an order that is a list
// is extended by its next part as soon as its first node was left. Each line of the output is a
// list: what happened, and to which node, action or order.
const { readFileSync } = require('fs');
const { MasterController, Topic } = require('vda-5050-lib');

const [brokerUrl, manufacturer, serialNumber, path] = process.argv.slice(2);
const agv = { manufacturer, serialNumber };
const say = (...what) => console.log(JSON.stringify(what));

async function main() {
  const master = new MasterController(
    { interfaceName: 'uagv', transport: { brokerUrl }, vdaVersion: '2.0.0' }, {});
  await master.start();
  // A vehicle takes no order before it knows where it is.
  const isPlaced = new Promise((known) => master.subscribe(Topic.State, agv, (state) => {
    if (state.agvPosition && state.agvPosition.positionInitialized) known();
  }));
  await new Promise((known) => master.trackAgvs((id, state) => {
    if (id.serialNumber === serialNumber && state === 'ONLINE') known();
  }));
  await master.initiateInstantActions(agv, { actions: [
    { actionId: 'look', actionType: 'stateRequest', blockingType: 'NONE', actionParameters: [] },
  ] }, { onActionStateChanged: () => {}, onActionError: (error) => say('no state', error) });
  await isPlaced;
  for (const parts of JSON.parse(readFileSync(path, 'utf8'))) {
    const waiting = [...parts];
    const next = (done) => master.assignOrder(agv, waiting.shift(), {
      onOrderProcessed: (error, cancelled, active, { order }) => {
        say('processed', order.orderId, order.orderUpdateId, error ? error.errorType : '');
        if (error) process.exit(1);  // it goes on with no order that it refused
        if (!active && !waiting.length) done();
      },
      onNodeTraversed: (node) => {
        say('node', node.nodeId);
        if (waiting.length) next(done);
      },
      onActionStateChanged: (state) => say(state.actionStatus, state.actionType),
    }).catch((error) => { say('refused here', String(error)); process.exit(1); });
    await new Promise(next);
  }
  say('ready');
  await master.stop();
}

main().then(() => process.exit(0), (error) => { console.error(error); process.exit(1); });
