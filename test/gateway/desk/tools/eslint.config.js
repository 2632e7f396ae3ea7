// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import js from '@eslint/js';
import globals from 'globals';

export default [js.configs.recommended, {
  files: ['page/**/*.js'],
  languageOptions: { globals: globals.browser },
  rules: {
    eqeqeq: 'error', 'max-len': ['error', { code: 120 }], 'no-shadow': 'error', 'no-var': 'error',
    'no-use-before-define': ['error', { functions: false }], 'prefer-const': 'error',
    quotes: ['error', 'single', { avoidEscape: true }], semi: 'error',
  },
}];
