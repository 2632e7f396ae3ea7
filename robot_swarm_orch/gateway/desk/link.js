// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { note } from './dom.js';

/**
 * The page's line to its gateway: questions and acts by HTTP, what happens by a WebSocket.
 *
 * A line that breaks is opened again after a wait drawn at random, so that many pages do not come
 * back at once. A token stays in this tab: it is never written into an address. A session is
 * a cookie that scripts cannot read, and a CSRF token that comes with each response.
 *
 * @typedef {{type: string, title: string, status: number, detail: string, [more: string]: any}}
 *   Problem
 */

/** The gateway's root, which may be a sub-path of a proxy. */
export const ROOT = new URL('..', import.meta.url).href;

const CSRF = 'X-CSRF-Token';
const TOKEN = 'swarm-token';
const FIRST_WAIT_MS = 300;
const LONGEST_WAIT_MS = 4000;
const SILENT_MS = 6000;   // a frame comes several times a second: a silent line is a dead one
const EXPIRED = 4001;

/** A refusal of the gateway, or silence: `problem.detail` says it to people. */
export class Refused extends Error {
  /** @param {Problem} problem */
  constructor(problem) {
    super(problem.operator_detail || problem.detail || problem.title);
    this.problem = problem;
  }

  /** The word that names the kind of problem. */
  get kind() {
    return this.problem.type.split('#')[1] ?? '';
  }
}

/** The refusal that a request ended with; any other error is a bug, and is thrown again. @param {unknown} error */
export function refusal(error) {
  if (error instanceof Refused) return error;
  throw error;
}

/** For `catch`: show a refusal. @param {unknown} error @param {string} [context] what is said before it */
export function showRefusal(error, context = '') {
  note(context + refusal(error).message, true);
  return null;
}

function unreachable() {
  return new Refused({
    type: '#unreachable', title: 'No response', status: 0,
    detail: 'The server is not responding. If you sent a command, check whether it took effect.',
  });
}

function tooLarge() {
  return new Refused({ type: '#too-large', title: 'Too large', status: 413, detail: 'This is too large to upload.' });
}

export class Link extends EventTarget {
  constructor() {
    super();
    this.token = sessionStorage.getItem(TOKEN) ?? '';
    this.csrf = '';
    this.isOpen = false;
    this.after = '';
    this.wait = FIRST_WAIT_MS;
    this.heard = 0;
    /** @type {WebSocket | null} */
    this.socket = null;
    this.timer = 0;
    setInterval(() => this.watch(), 1000);
  }

  /** Use a token from now on; '' for none. @param {string} token */
  trust(token) {
    this.token = token.trim();
    if (this.token) sessionStorage.setItem(TOKEN, this.token);
    else sessionStorage.removeItem(TOKEN);
  }

  /**
   * Ask or act; returns the answer's JSON, raises Refused.
   * @param {string} method @param {string} path @param {object} [body]
   * @param {Record<string, string>} [headers] @returns {Promise<any>}
   */
  async call(method, path, body, headers = {}) {
    const text = await (await this.send(method, path, body, headers)).text();
    return text ? JSON.parse(text) : null;
  }

  /**
   * Ask for an answer that comes line by line, until it ends or is not wanted any more.
   * @param {string} path @param {object} body @param {AbortSignal} signal @param {(line: any) => void} take
   */
  async lines(path, body, signal, take) {
    const response = await this.send('POST', path, body, {}, signal);
    const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader();
    const decoder = new TextDecoder();
    let rest = '';
    for (;;) {
      const { value, done } = await reader.read();
      if (done) return;
      const lines = (rest + decoder.decode(value, { stream: true })).split('\n');
      rest = lines.pop() ?? '';
      lines.forEach((line) => take(JSON.parse(line)));
    }
  }

  /**
   * Send a request; returns the response if it is a good one, raises Refused. A Blob or File is
   * sent unchanged, any other body as JSON.
   * @param {string} method @param {string} path @param {object} [body]
   * @param {Record<string, string>} [headers] @param {AbortSignal} [signal] @returns {Promise<Response>}
   */
  async send(method, path, body, headers = {}, signal = undefined) {
    /** @type {Record<string, string>} */
    const sent = { ...headers };
    const { token } = this;
    if (token) sent.Authorization = `Bearer ${token}`;
    if (this.csrf) sent[CSRF] = this.csrf;
    const isFile = body instanceof Blob;
    if (body !== undefined) {
      sent['Content-Type'] ??= isFile ? body.type || 'application/octet-stream' : 'application/json';
    }
    let response;
    try {
      response = await fetch(ROOT + path.slice(1), {
        method, headers: sent, signal, body: body === undefined || isFile ? body : JSON.stringify(body),
      });
    } catch {
      throw unreachable();
    }
    this.csrf = response.headers.get(CSRF) ?? this.csrf;
    if (response.ok) return response;
    // What is not JSON comes from a proxy in front of the gateway.
    const refused = await response.json().then((problem) => new Refused(problem),
      () => (response.status === 413 ? tooLarge() : unreachable()));
    // A sign-in in another tab has replaced the session. Nothing was done, so it is safe to repeat.
    if (refused.kind === 'csrf' && this.csrf !== (sent[CSRF] ?? '')) {
      return this.send(method, path, body, headers, signal);
    }
    if (refused.kind === 'unauthenticated' && token === this.token) this.dispatchEvent(new Event('unauthenticated'));
    throw refused;
  }

  /** @param {string} path */
  get(path) {
    return this.call('GET', path);
  }

  /** Open the line; events `word` (its detail: a message), `open`, `shut`, `expired`.
   * Any request can cause the event `unauthenticated`. */
  open() {
    clearTimeout(this.timer);
    this.socket?.close();
    const address = new URL('ws', ROOT);
    address.protocol = address.protocol.replace('http', 'ws');
    address.searchParams.set('topics', 'orders,fleet,frames,simulation,alerts,attention,site');
    if (this.after) address.searchParams.set('after', this.after);
    const proof = this.token ? `bearer.${this.token}` : this.csrf && `csrf.${this.csrf}`;
    const socket = new WebSocket(address, proof ? ['swarm.v1', proof] : ['swarm.v1']);
    this.socket = socket;
    this.heard = Date.now();
    socket.onmessage = ({ data }) => {
      this.heard = Date.now();
      if (!this.isOpen) {
        this.isOpen = true;
        this.wait = FIRST_WAIT_MS;
        this.dispatchEvent(new Event('open'));
      }
      const word = JSON.parse(data);
      this.after = word.id ?? word.next ?? this.after;
      this.dispatchEvent(new CustomEvent('word', { detail: word }));
    };
    socket.onclose = ({ code }) => {
      if (socket !== this.socket) return;
      // A browser does not say why a WebSocket was refused. A request does, and renews the CSRF token.
      if (proof && !this.isOpen) this.get('/me').catch(() => {});
      this.shut();
      if (code === EXPIRED) this.dispatchEvent(new Event('expired'));
      else this.again();
    };
  }

  shut() {
    this.socket = null;
    if (!this.isOpen) return;
    this.isOpen = false;
    this.dispatchEvent(new Event('shut'));
  }

  again() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.open(), this.wait * Math.random());
    this.wait = Math.min(2 * this.wait, LONGEST_WAIT_MS);
  }

  watch() {
    if (!this.socket || Date.now() - this.heard < SILENT_MS) return;
    const socket = this.socket;
    this.shut();
    socket.close();
    this.again();
  }
}
