// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

// The types of `robot_states.js`, which the gateway makes from the table in `domain/robot_states.py`.

export type State = {
  when: Record<string, any>, label: string, group: string, tone: '' | 'good' | 'warn' | 'bad', color: string,
  legend: string, severity: 0 | 1 | 2,
};
export const STATES: State[];
export const GROUPS: Record<string, string>;
