// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/** The light or dark theme: the user's choice, else the system's. */

export const SYSTEM_DARK = matchMedia('(prefers-color-scheme: dark)');
const KEY = 'swarm-theme';

/** Set the theme of the page; returns whether it is dark. */
export function applyTheme() {
  const chosen = localStorage.getItem(KEY);
  const isDark = chosen ? chosen === 'dark' : SYSTEM_DARK.matches;
  document.documentElement.dataset.theme = isDark ? 'dark' : 'light';
  return isDark;
}

/** Remember the other theme as the user's choice. */
export function chooseOtherTheme() {
  localStorage.setItem(KEY, document.documentElement.dataset.theme === 'dark' ? 'light' : 'dark');
}
