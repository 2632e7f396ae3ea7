// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0
// Listens as a web page does, and tells of the first order that it hears of.

import { EventSource } from 'eventsource';

const page = setInterval(() => {}, 60_000);  // Node.js would end while it waits to reconnect
const source = new EventSource(process.argv[2]);
source.addEventListener('refused', () => console.log('refused'));
source.addEventListener('order', (event) => {
  console.log(JSON.parse(event.data).order_id);
  source.close();
  clearInterval(page);
});
