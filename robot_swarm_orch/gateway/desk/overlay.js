// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { grouped } from './floor.js';
import { symbolScale } from './ground.js';
import { shape } from './shape.js';
import { drawGaps } from './wifi.js';

/**
 * What changes seldom, drawn onto the ground: closed lanes, paused areas, stored loads and Wi-Fi gaps.
 *
 * @typedef {{key: string, blocks: import('./floor.js').Block[], paused: import('./floor.js').Area[],
 *   occupied: Map<string, string> | null, gaps: import('./wifi.js').Gap[]}} Overlay  `key` changes with the rest
 * @typedef {import('./ground.js').Ground} Ground
 */

const BAND_M = 1.3;

/** A broad band over the lanes between some nodes.
 * @param {Ground} ground @param {number[]} nodes @param {[number, number][]} lanes more @param {string} color */
function band({ pen, floor, camera }, nodes, lanes, color) {
  const inside = new Set(nodes);
  const inner = nodes.flatMap((node) => floor.next[node].map((next) => [node, next])).filter(
    ([, next]) => inside.has(next));
  pen.lineCap = 'round';
  shape(pen).dots(floor, nodes).lanes(floor, [...inner, ...lanes])
    .stroke(color, Math.max(BAND_M * symbolScale({ camera, floor }), 9 / camera.scale), { alpha: 0.35 });
}

/** A no-entry sign, readable at any zoom. @param {Ground} ground @param {number[]} at */
function sign({ pen, camera, floor, colors }, [x, y]) {
  const radius = Math.max(0.5 * symbolScale({ camera, floor }), 7 / camera.scale);
  shape(pen).circles([[x, y]], radius).fill(colors.blocked);
  pen.fillStyle = colors.halo;
  pen.fillRect(x - 0.65 * radius, y - 0.17 * radius, 1.3 * radius, 0.34 * radius);
}

/** A square at each node with loads, filled by the share of its places that are occupied.
 * @param {Ground} ground @param {Iterable<string>} occupied */
function drawLoads({ pen, floor, camera, colors }, occupied) {
  const half = Math.max(0.4 * symbolScale({ camera, floor }), 2.5 / camera.scale);
  const nodes = [...grouped(occupied, (name) => floor.find(name))].map(([node, names]) => ({
    at: floor.nodes[node] ?? [NaN, NaN], share: names.length / (floor.placesAt.get(node)?.length ?? 1) }));
  shape(pen).squares(nodes.filter(({ share }) => share < 1).map(({ at }) => at), half, 0.25 * half)
    .fill(colors.floor).stroke(colors.load, 1 / camera.scale);
  shape(pen).boxes(nodes.map(({ at: [x, y], share }) => [x - half, y - half, x + half, y + (2 * share - 1) * half]),
    0.25 * half).fill(colors.load);
}

/** @param {Ground} ground @param {Overlay} overlay @param {number} ratio device pixels to one of the page */
export function drawOverlay(ground, { blocks, paused, occupied, gaps }, ratio) {
  const { pen, floor, camera, colors } = ground;
  camera.aim(pen, ratio);
  for (const area of paused) band(ground, area.nodes, [], colors.warning);
  const closed = blocks.map((block) => ({
    nodes: block.area?.nodes ?? block.nodes.map((name) => floor.find(name)),
    lanes: block.streets.map(([a, b]) => /** @type {[number, number]} */ ([floor.find(a), floor.find(b)])),
  }));
  for (const { nodes, lanes } of closed) band(ground, nodes, nodes.length ? [] : lanes, colors.blocked);
  drawLoads(ground, occupied?.keys() ?? []);
  drawGaps(ground, gaps);
  for (const { nodes, lanes } of closed) {
    for (const [a, b] of lanes) sign(ground, floor.nodes[a].map((value, axis) => (value + floor.nodes[b][axis]) / 2));
    if (!lanes.length) for (const node of [nodes[0], nodes[nodes.length - 1]]) sign(ground, floor.nodes[node]);
  }
}
