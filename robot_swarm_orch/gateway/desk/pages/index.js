// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * The pages beside the map, in the order of the navigation. A page is loaded when it is first opened.
 *
 * @typedef {{show: (args: string[]) => unknown, hide: () => unknown, update: () => unknown}} Page
 *   `args` are the decoded segments of the address after the page's name; `update` is called twice a second
 * @typedef {{mount: (root: HTMLElement, desk: import('../desk.js').Desk) => Page}} PageModule
 */

/** `help` is the page's part of the manual.
 * @type {{name: string, title: string, help: string, needs?: 'admin', load: () => Promise<PageModule>}[]} */
export const PAGES = [
  { name: 'orders', title: 'Orders', help: 'docs/how_to/web_ui.md#create-and-follow-orders',
    load: () => import('./orders.js') },
  { name: 'robots', title: 'Robots', help: 'docs/how_to/web_ui.md#check-on-a-robot',
    load: () => import('./robots.js') },
  { name: 'stock', title: 'Stock', help: 'docs/how_to/web_ui.md#check-and-correct-the-stock',
    load: () => import('./stock.js') },
  { name: 'alerts', title: 'Alerts', help: 'docs/how_to/web_ui.md#review-alerts',
    load: () => import('./alerts.js') },
  { name: 'audit', title: 'Audit', help: 'docs/how_to/web_ui.md#find-out-who-did-what',
    load: () => import('./audit.js') },
  { name: 'stops', title: 'Stops', help: 'docs/how_to/incidents.md#find-where-time-is-lost',
    load: () => import('./lost_time.js') },
  { name: 'reports', title: 'Reports', help: 'docs/how_to/reports.md#report-by-shift-in-the-web-ui',
    load: () => import('./reports.js') },
  { name: 'admin', title: 'Admin', help: 'docs/how_to/web_ui.md#administer-the-fleet', needs: 'admin',
    load: () => import('./admin.js') },
];
