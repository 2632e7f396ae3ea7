// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/** Calls a job now and then, one call at a time; `restart` makes the running call outdated. */
export class Poll {
  /** @param {number} periodMs @param {(isCurrent: () => boolean) => Promise<unknown>} job */
  constructor(periodMs, job) {
    this.periodMs = periodMs;
    this.job = job;
    this.dueMs = 0;
    this.calls = 0;
  }

  update() {
    if (performance.now() >= this.dueMs) this.restart();
  }

  async restart() {
    const call = ++this.calls;
    this.dueMs = Infinity;
    try {
      await this.job(() => call === this.calls);
    } finally {
      if (call === this.calls) this.dueMs = performance.now() + this.periodMs;
    }
  }
}
