// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * The pages beside the map, in the order of the navigation. A page is loaded when it is first opened.
 *
 * @typedef {{show: (args: string[]) => unknown, hide: () => unknown, update: () => unknown}} Page
 *   `args` are the decoded segments of the address after the page's name; `update` is called twice a second
 * @typedef {{mount: (root: HTMLElement, desk: import('../desk.js').Desk) => Page}} PageModule
 */

/** @type {{name: string, title: string, needs?: 'admin', load: () => Promise<PageModule>}[]} */
export const PAGES = [
  { name: 'orders', title: 'Orders', load: () => import('./orders.js') },
  { name: 'robots', title: 'Robots', load: () => import('./robots.js') },
  { name: 'stock', title: 'Stock', load: () => import('./stock.js') },
  { name: 'alerts', title: 'Alerts', load: () => import('./alerts.js') },
  { name: 'audit', title: 'Audit', load: () => import('./audit.js') },
  { name: 'stops', title: 'Stops', load: () => import('./lost_time.js') },
  { name: 'reports', title: 'Reports', load: () => import('./reports.js') },
  { name: 'admin', title: 'Admin', needs: 'admin', load: () => import('./admin.js') },
];
