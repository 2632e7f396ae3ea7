// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * The colours of the map, light and dark.
 *
 * @typedef {typeof LIGHT} Palette
 */

const LIGHT = {
  ground: '#eef1f4', floor: '#ffffff', rack: '#c9d0d7', rackEdge: '#b4bdc6', street: '#d5dbe1',
  mark: '#aab4bf', ink: '#1c242e', faint: '#7d8996', halo: '#ffffff',
  station: '#1f8a55', charger: '#d9a300', parking: '#b3bec9', storage: '#b5895a',
  area: '#5e4fa6', blocked: '#c81e1e', wall: '#4b5866', keepOut: '#e6d3ec', slow: '#e2f3f4', name: '#5a6674',
  driving: '#1d66a8', idle: '#78909f', manual: '#8a4fb0', joining: '#b08c00', load: '#a86a2c',
  warning: '#d97706', severe: '#c81e1e', unheard: '#8b949e', chosen: '#111827', onBody: '#ffffff',
};

/** @type {Palette} */
const DARK = {
  ground: '#0d1218', floor: '#161d26', rack: '#2d3845', rackEdge: '#3b4857', street: '#2a3440',
  mark: '#4a5868', ink: '#e8edf3', faint: '#8794a3', halo: '#0d1218',
  station: '#2fae74', charger: '#e8b923', parking: '#46535f', storage: '#8f6c45',
  area: '#9a8de0', blocked: '#ff5c5c', wall: '#93a1b1', keepOut: '#3f2c4a', slow: '#11292d', name: '#a0acba',
  driving: '#4a9be0', idle: '#6f8494', manual: '#b67fe0', joining: '#d1ad1f', load: '#d59a5b',
  warning: '#f59e0b', severe: '#ff5c5c', unheard: '#7b8794', chosen: '#ffffff', onBody: '#0b1016',
};

/** The CSS color for a name in the palette; any other text is one already.
 * @param {Palette} colors @param {string} color */
export function paint(colors, color) {
  return colors[/** @type {keyof Palette} */ (color)] ?? color;
}

/** @param {boolean} isDark @returns {Palette} */
export function paletteOf(isDark) {
  return isDark ? DARK : LIGHT;
}
