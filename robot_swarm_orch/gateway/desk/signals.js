// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el, note } from './dom.js';

/**
 * The tone and the browser notification for new rows of the list. Both are off until the user turns them on, and
 * the browser remembers the choice.
 *
 * @typedef {import('./attention.js').Need} Need
 * @typedef {'tone' | 'notification'} Signal
 */

const TONE_GAP_MS = 3000;
const PITCHES_HZ = { warning: [660, 880], critical: [990, 660, 990, 660] };
const NOTE_S = 0.18;
const TITLES_MAX = 4;

/** @param {Signal} signal */
const keyOf = (signal) => `swarm.${signal}`;
/** @param {Signal} signal */
const isChosen = (signal) => localStorage.getItem(keyOf(signal)) === 'on';
const mayNotify = () => window.Notification?.permission === 'granted';

export class Signals {
  /** @param {string} site its name @param {() => void} open shows the list @param {() => void} refresh */
  constructor(site, open, refresh) {
    this.site = site;
    this.open = open;
    this.refresh = refresh;
    /** @type {AudioContext | null} */
    this.audio = null;
    this.quietUntilMs = 0;
    // Browsers play no sound until the user has touched the page.
    for (const type of ['click', 'keydown']) document.addEventListener(type, () => this.prepareTone());
    this.prepareTone();
  }

  prepareTone() {
    if (!isChosen('tone')) return;
    this.audio ??= Object.assign(new AudioContext(), { onstatechange: this.refresh });
    if (this.audio.state !== 'running') this.audio.resume();
  }

  /** One tone and one notification, however many rows there are. @param {Need[]} rows */
  announce(rows) {
    if (isChosen('tone') && this.audio?.state === 'running' && performance.now() >= this.quietUntilMs) {
      this.quietUntilMs = performance.now() + TONE_GAP_MS;
      this.sound(rows[0].severity);
    }
    if (!isChosen('notification') || !mayNotify()) return;
    const [{ id, title, text, action }] = rows;
    if (rows.length === 1) this.notify(title, [text, action], id);
    else this.notify(`${rows.length} things need a person`, rows.slice(0, TITLES_MAX).map((row) => row.title), id);
  }

  /** @param {Need['severity']} severity */
  sound(severity) {
    const { audio } = this;
    if (!audio) return;
    PITCHES_HZ[severity].forEach((frequency, index) => {
      const [tone, volume] = [new OscillatorNode(audio, { frequency }), new GainNode(audio)];
      const start = audio.currentTime + index * NOTE_S;
      volume.gain.setValueAtTime(0.3, start).exponentialRampToValueAtTime(0.01, start + NOTE_S);
      tone.connect(volume).connect(audio.destination);
      tone.start(start);
      tone.stop(start + NOTE_S);
    });
  }

  /** Show a notification; false if this browser has none for pages, as on most phones.
   * @param {string} title @param {string[]} lines @param {string} tag the same in all tabs, so that it appears once */
  notify(title, lines, tag) {
    try {
      const shown = new Notification(`${this.site}: ${title}`, { body: lines.filter(Boolean).join('\n'), tag });
      shown.onclick = () => {
        window.focus();
        this.open();
        shown.close();
      };
      return true;
    } catch {
      return false;
    }
  }

  /** Ask for the permission and send a sample; returns why that failed, or ''. */
  async tryNotification() {
    if (!window.isSecureContext) return 'Browsers allow notifications only over HTTPS. Ask IT to enable it.';
    if (window.Notification && await Notification.requestPermission() !== 'granted') {
      return 'The browser blocks notifications of this page. Allow them in its site settings.';
    }
    return this.notify('Notifications are on', ['Keep this page open to get them.'], 'sample') ? ''
      : 'This browser cannot show notifications of a page. Use the tone.';
  }

  /** @param {Signal} signal @param {boolean} isOn */
  async choose(signal, isOn) {
    localStorage.setItem(keyOf(signal), isOn ? 'on' : 'off');
    if (isOn && signal === 'tone') {
      this.prepareTone();
      this.sound('warning');
    }
    const failure = isOn && signal === 'notification' && await this.tryNotification();
    if (failure) {
      localStorage.removeItem(keyOf(signal));
      note(failure, true);
    }
    this.refresh();
  }

  /** The two switches. */
  view() {
    const box = (/** @type {Signal} */ signal, /** @type {string} */ text) => el('label', {}, el('input', {
      type: 'checkbox', checked: isChosen(signal), onclick: () => this.choose(signal, !isChosen(signal)) }), text);
    return el('div', { className: 'signals', role: 'group', 'aria-label': 'When something new needs a person' },
      el('span', {}, 'On a new item:'), box('tone', 'Tone'), box('notification', 'Notification'),
      isChosen('tone') && this.audio?.state !== 'running' && el('b', {}, 'Click this page once to allow the tone.'),
      isChosen('notification') && !mayNotify() && el('b', {}, 'The browser has not allowed notifications.'));
  }
}
