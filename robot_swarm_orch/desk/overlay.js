// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * What changes seldom, drawn onto the ground: closed lanes, paused areas and stored loads.
 *
 * @typedef {{key: string, blocks: import('./floor.js').Block[], paused: import('./floor.js').Area[],
 *   occupied: Map<string, string> | null}} Overlay  `key` changes whenever the rest does
 * @typedef {import('./ground.js').Ground} Ground
 */

const TAU = 2 * Math.PI;
const BAND_M = 1.3;

/** A broad band over the lanes between some nodes.
 * @param {Ground} ground @param {number[]} nodes @param {[number, number][]} lanes more @param {string} color */
function band({ pen, floor, camera }, nodes, lanes, color) {
  const inside = new Set(nodes);
  pen.beginPath();
  for (const node of nodes) {
    const [x, y] = floor.nodes[node];
    pen.moveTo(x, y);
    pen.lineTo(x + 0.01, y);
    for (const next of floor.next[node]) if (inside.has(next)) floor.trace(pen, node, next);
  }
  for (const [a, b] of lanes) floor.trace(pen, a, b);
  pen.lineCap = 'round';
  pen.lineWidth = Math.max(BAND_M, 9 / camera.scale);
  pen.strokeStyle = color;
  pen.globalAlpha = 0.35;
  pen.stroke();
  pen.globalAlpha = 1;
}

/** A no-entry sign, readable at any zoom. @param {Ground} ground @param {number[]} at */
function sign({ pen, camera, colors }, [x, y]) {
  const radius = Math.max(0.5, 7 / camera.scale);
  pen.beginPath();
  pen.arc(x, y, radius, 0, TAU);
  pen.fillStyle = colors.blocked;
  pen.fill();
  pen.fillStyle = colors.halo;
  pen.fillRect(x - 0.65 * radius, y - 0.17 * radius, 1.3 * radius, 0.34 * radius);
}

/** @param {Ground} ground @param {Overlay} overlay @param {number} ratio device pixels to one of the page */
export function drawOverlay(ground, { blocks, paused, occupied }, ratio) {
  const { pen, floor, camera, colors } = ground;
  camera.aim(pen, ratio);
  for (const area of paused) band(ground, area.nodes, [], colors.warning);
  const closed = blocks.map((block) => ({
    nodes: block.area?.nodes ?? block.nodes.map((name) => floor.find(name)),
    lanes: block.streets.map(([a, b]) => /** @type {[number, number]} */ ([floor.find(a), floor.find(b)])),
  }));
  for (const { nodes, lanes } of closed) band(ground, nodes, nodes.length ? [] : lanes, colors.blocked);
  const half = Math.max(0.4, 2.5 / camera.scale);
  pen.beginPath();
  for (const name of occupied?.keys() ?? []) {
    const [x, y] = floor.nodes[floor.find(name)] ?? [NaN, NaN];
    pen.roundRect(x - half, y - half, 2 * half, 2 * half, 0.25 * half);
  }
  pen.fillStyle = colors.load;
  pen.fill();
  for (const { nodes, lanes } of closed) {
    for (const [a, b] of lanes) sign(ground, floor.nodes[a].map((value, axis) => (value + floor.nodes[b][axis]) / 2));
    if (!lanes.length) for (const node of [nodes[0], nodes[nodes.length - 1]]) sign(ground, floor.nodes[node]);
  }
}
