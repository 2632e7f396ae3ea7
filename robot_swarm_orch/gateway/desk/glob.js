// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/** Whether a name is a pattern of the site file, or matches it as Python's `fnmatchcase` does.
 * @param {string} pattern @param {string} name */
export function matches(pattern, name) {
  if (pattern === name) return true;
  const source = pattern.replace(/\[(!?)([^\]]+)\]|[^\w\s]/g, (sign, not, set) => (
    set ? `[${not && '^'}${set.replace(/[\\^]/g, '\\$&')}]` : { '*': '.*', '?': '.' }[sign] ?? `\\${sign}`));
  try {
    return new RegExp(`^${source}$`, 's').test(name);
  } catch {
    return false;  // a range that runs backwards
  }
}
