// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/** Line icons on a grid of 24 by 24, in the colour of the text. */

const SVG = 'http://www.w3.org/2000/svg';

/** @type {Record<string, string>} */
const PATHS = {
  map: 'M3 6l6-2 6 2 6-2v14l-6 2-6-2-6 2zM9 4v14M15 6v14',
  orders: 'M8 5H5v16h14V5h-3M8 3h8v4H8zM9 12h6M9 16h6',
  robots: 'M3 11h18v6H3zM7 11V5h10v6M6 20h2M16 20h2M7 14h.01M17 14h.01',
  stock: 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9',
  alerts: 'M6 10a6 6 0 0112 0v4l2 4H4l2-4zM10 21h4',
  audit: 'M12 3a9 9 0 100 18 9 9 0 000-18zM12 7v5l3 2',
  stops: 'M8 3h8l5 5v8l-5 5H8l-5-5V8zM10 9v6M14 9v6',
  reports: 'M4 4v16h16M9 16v-5M13 16V7M17 16v-3',
  admin: 'M4 7h9M17 7h3M13 5h4v4h-4zM4 17h3M11 17h9M7 15h4v4H7z',
  edit: 'M4 20l1-4L16 5l3 3L8 19zM14 7l3 3',
  stop: 'M8 3h8l5 5v8l-5 5H8l-5-5V8zM8 12h8',
  warning: 'M12 3l10 18H2zM12 10v5M12 18h.01',
};

/** @param {string} name */
export function icon(name) {
  const made = document.createElementNS(SVG, 'svg');
  made.setAttribute('viewBox', '0 0 24 24');
  made.setAttribute('class', 'icon');
  made.setAttribute('aria-hidden', 'true');
  made.appendChild(document.createElementNS(SVG, 'path')).setAttribute('d', PATHS[name] ?? PATHS.orders);
  return made;
}
