// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, el, field } from './dom.js';
import { sentence } from './wording.js';

/**
 * The active alerts, which the gateway pushes, and what an operator can do with one.
 *
 * @typedef {{alert_id: string, kind: string, severity: 'critical' | 'warning', title: string,
 *   operator_cause: string, operator_action: string, robot: string | null, source: string | null, raised: string,
 *   ended: string | null, acknowledged: string | null, acknowledged_by: string | null, reason: string | null,
 *   reason_by: string | null}} Alert
 * @typedef {import('./desk.js').Desk} Desk
 */

const AT_ONCE = 500;

export class Alerts {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    /** Newest first. @type {Alert[]} */
    this.active = [];
    this.changes = 0;
  }

  /** @param {{alerts: Alert[]}} told */
  take({ alerts }) {
    this.active = alerts;
    this.changes += 1;
  }

  /** @param {string} kind */
  of(kind) {
    return this.active.filter((alert) => alert.kind === kind);
  }

  get unacknowledged() {
    return this.active.filter((alert) => !alert.acknowledged);
  }

  /** Why it was raised; '' if nobody said. People's own words stay as they are. @param {Alert} alert */
  why({ kind, operator_cause: cause, reason, reason_by: by, source }) {
    const added = reason && (by === source ? reason : `${reason} (${by})`);
    return kind === 'stall' ? sentence(cause) : [cause, added].filter(Boolean).join('; ');
  }

  /** @param {Alert} alert */
  action({ operator_action: action }) {
    return sentence(action);
  }

  /** @param {Alert[]} alerts */
  async acknowledge(alerts) {
    const ids = alerts.slice(0, AT_ONCE).map((alert) => alert.alert_id);
    await this.desk.acts.act(`${ids.length > 1 ? `${ids.length} alerts` : 'Alert'} acknowledged`,
      '/alerts/acknowledge', { alerts: ids });
    this.changes += 1;
  }

  /** @param {Alert} alert */
  async addReason(alert) {
    const given = await ask('Why were the robots stopped?', [
      el('p', {}, `${alert.title}. The reason is shown to everybody, and kept in the audit trail.`),
      field('Reason', { name: 'reason', required: true, maxLength: 128, pattern: '.*\\S.*', autocomplete: 'off' })],
    'Save reason');
    if (!given) return;
    await this.desk.acts.act('Reason saved', `/alerts/${alert.alert_id}/reason`, { reason: given.reason.trim() });
    this.changes += 1;
  }

  /** The buttons of some alerts that are shown as one. @param {Alert[]} alerts */
  buttons(alerts) {
    const unseen = alerts.filter((alert) => !alert.acknowledged);
    const silent = alerts.find((alert) => alert.kind === 'stop' && !this.why(alert));
    const needs = { 'data-needs': 'operator' };
    return [silent && button('Add reason …', () => this.addReason(silent), needs),
      unseen.length > 0 && button('Acknowledge', () => this.acknowledge(unseen), needs)];
  }
}
