// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el, refill, useStyle } from '../dom.js';
import { OrderDetail } from './order_detail.js';
import { saved } from './order_form.js';
import { OrderList } from './order_list.js';
import { Schedules, Templates } from './order_plans.js';
import { Upload } from './order_upload.js';

/**
 * The orders page. `#/orders/ID` is one order. No id begins with `~`, so `#/orders/~NAME` is a tab or a filter.
 *
 * @typedef {{element: HTMLElement, show?: (name: string) => unknown, update?: () => unknown}} View
 */

/** @param {HTMLElement} root @param {import('../desk.js').Desk} desk */
export function mount(root, desk) {
  useStyle(new URL('orders.css', import.meta.url));
  const detail = new OrderDetail(desk);
  /** @type {{name: string, title: string, view: View}[]} */
  const tabs = [
    { name: 'open', title: 'List', view: new OrderList(desk) },
    { name: 'schedules', title: 'Schedules', view: new Schedules(desk) },
    { name: 'templates', title: 'Templates', view: new Templates(desk) },
    { name: 'upload', title: 'Upload spreadsheet', view: new Upload(desk) }];
  const links = el('nav', { className: 'order-tabs', 'aria-label': 'Orders' });
  const head = el('div', { className: 'page-head' }, el('h2', {}, 'Orders'), links);
  /** @type {View | null} */
  let shown = null;
  saved.addEventListener('change', () => {
    if (shown instanceof Schedules || shown instanceof Templates) shown.show();
  });
  return {
    /** @param {string[]} args */
    show([segment = '~open']) {
      const name = segment.replace(/^~/, '');
      const view = name === segment ? detail : (tabs.find((tab) => tab.name === name) ?? tabs[0]).view;
      refill(links, tabs.map((tab) => el(
        'a', { href: `#/orders/~${tab.name}`, 'aria-current': tab.view === view ? 'page' : null }, tab.title)));
      if (!head.isConnected) root.append(head);
      head.hidden = view === detail;
      if (view.element.parentNode !== root) {
        while (head.nextSibling) head.nextSibling.remove();
        root.append(view.element);
      }
      shown = view;
      view.show?.(name);
    },
    hide() {
      shown = null;
    },
    update() {
      shown?.update?.();
    },
  };
}
