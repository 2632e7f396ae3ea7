// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, field, note, sleep, useStyle } from './dom.js';
import { helpLink } from './help.js';
import { refusal, Refused, ROOT } from './link.js';
import { sentence } from './wording.js';

/**
 * How a page reaches its gateway: it retries while that is away, and asks the user to sign in.
 *
 * @typedef {import('./link.js').Link} Link
 * @typedef {{signed_in: boolean, may_stop: boolean, passwords: boolean, tokens: boolean,
 *   provider_url: string | null}} SessionStatus
 */

/** Set by a logout: the provider must then ask who is there, because terminals are shared. */
export const SIGNED_OUT = 'swarm-signed-out';
/** Why a single sign-on failed, by the code in the page's address. */
const FAILURES = new Map([
  ['unavailable', 'The sign-in service of your company cannot be reached. Try again later.'],
  ['rejected', 'The sign-in was cancelled or not accepted. Try again, or ask your administrator.'],
  ['no-role', 'Your account has no role in this fleet. Ask your administrator for one.'],
]);

/** @type {Promise<void> | null} */
let signingIn = null;
/** @type {WeakSet<Link>} */
const watched = new WeakSet();



/** Ask until the gateway answers, signing in if it wants that, now or later.
 * @param {Link} link @param {string} path @returns {Promise<any>} */
export async function insist(link, path) {
  if (!watched.has(link)) link.addEventListener('unauthenticated', () => signIn(link));
  watched.add(link);
  for (;;) {
    try {
      return await link.get(path);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      if (error.problem.status === 401) await signIn(link);
      else {
        note(error.message, true);
        await sleep(1000);
      }
    }
  }
}

/** Resolve once the user is signed in; then the link fires `signed-in`. All callers share one dialog.
 * @param {Link} link */
export function signIn(link) {
  signingIn ??= (async () => {
    const hadToken = Boolean(link.token);
    const hadSession = Boolean(link.csrf);
    link.trust('');
    /** @type {SessionStatus} */
    const status = await insist(link, '/session');
    if (!status.signed_in) {
      await showDialog(link, status, (hadToken && 'Your token has expired.')
        || (hadSession && 'Your session has ended. Sign in again.') || '');
    }
    signingIn = null;
    link.dispatchEvent(new Event('signed-in'));
  })();
  return signingIn;
}

/** Return why the last single sign-on failed, and take that out of the address. */
function takeFailure() {
  const address = new URL(location.href);
  const failure = FAILURES.get(address.searchParams.get('login') ?? '') ?? '';
  address.searchParams.delete('login');
  history.replaceState(history.state, '', address);
  return failure;
}

/** @param {Link} link @param {SessionStatus} status @param {string} why @returns {Promise<void>} */
function showDialog(link, status, why) {
  useStyle(new URL('account.css', import.meta.url));
  const failure = takeFailure();
  const message = el('p', { className: 'wrong', role: 'alert' }, failure || why);
  const dialog = el('dialog', { id: 'sign-in', 'aria-labelledby': 'sign-in-title' },
    el('h2', { id: 'sign-in-title' }, 'Sign in'), message);
  return new Promise((resolve) => {
    /** @param {Node[]} fields @param {string} label @param {boolean} isMain
     * @param {(given: Record<string, any>) => Promise<unknown>} attempt */
    const form = (fields, label, isMain, attempt) => {
      const submit = el('button', { type: 'submit', className: isMain ? 'main' : '' }, label);
      const made = el('form', {}, ...fields, submit);
      made.onsubmit = async (event) => {
        event.preventDefault();
        submit.disabled = true;
        try {
          await attempt(Object.fromEntries(new FormData(made)));
          dialog.onclose = null;
          dialog.close();
          dialog.remove();
          resolve();
        } catch (error) {
          message.textContent = sentence(refusal(error).message);
          link.trust('');
          /** @type {HTMLInputElement} */ (made.querySelector('[type=password]')).select();
        } finally {
          submit.disabled = false;
        }
      };
      return made;
    };
    const { provider_url: provider } = status;
    if (provider) {
      dialog.append(button('Continue with company account', () => {
        const address = new URL(provider);
        address.searchParams.set('page', location.href.slice(ROOT.length));
        if (failure || localStorage.getItem(SIGNED_OUT)) address.searchParams.set('fresh', 'true');
        location.assign(address);
      }, { className: 'main' }));
    }
    if (status.passwords) {
      dialog.append(provider ? el('p', { className: 'or' }, 'or') : '', form([
        field('User name', { name: 'name', required: true, autocomplete: 'username', autocapitalize: 'none' }),
        field('Password', { name: 'password', type: 'password', required: true, autocomplete: 'current-password' }),
      ], 'Sign in', !provider, async (given) => {
        await link.call('POST', '/session', given);
        if (!(await link.get('/session')).signed_in) {
          const detail = 'Allow cookies for this page, then sign in again.';
          throw new Refused({ type: '#cookies', title: '', status: 0, detail });
        }
      }));
    }
    const isOnlyWay = !provider && !status.passwords;
    if (status.tokens) {
      const byToken = form([field('Token', {
        name: 'token', type: 'password', required: true, autocomplete: 'off', pattern: '\\s*[!-~]+\\s*',
      })], isOnlyWay ? 'Sign in' : 'Use token', isOnlyWay, (given) => {
        link.trust(given.token);
        return link.get('/me');
      });
      dialog.append(isOnlyWay ? byToken : el('details', {}, el('summary', {}, 'I have an access token'), byToken));
    }
    if (isOnlyWay) dialog.append(el('p', { className: 'hint' }, 'No accounts exist yet. Ask your administrator.'));
    dialog.append(el('p', { className: 'hint' },
      helpLink('docs/how_to/authentication.md#sign-in-to-the-web-ui', 'Help with signing in')));
    if (status.may_stop) dialog.append(stopControl(link));
    dialog.oncancel = (event) => event.preventDefault();
    dialog.onclose = () => dialog.showModal();  // a second Escape cannot be prevented
    document.body.append(dialog);
    dialog.showModal();
  });
}

/** The dialog covers the page's own stop button, and an expired session may still stop. @param {Link} link */
function stopControl(link) {
  const result = el('p', { role: 'status' }, 'In an emergency, you can still stop the fleet.');
  return el('div', { className: 'emergency' }, result, button('Stop all', async () => {
    result.textContent = 'Stopping …';
    try {
      await link.call('POST', '/emergency-stop', { reason: 'from the web UI' });
      result.textContent = 'All robots have stopped.';
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      result.textContent = `The stop is not confirmed: use the stop buttons on the robots. ${sentence(error.message)}`;
    }
  }, { className: 'danger' }));
}
