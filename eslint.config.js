import js from '@eslint/js';
import svelte from 'eslint-plugin-svelte';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';
import ts from 'typescript-eslint';

// Oxlint lints TypeScript and checks all imports. ESLint lints what Oxlint cannot: the markup of components.
export default defineConfig(
  globalIgnores([
    '.svelte-check/',
    'dist/',
    'lib/',
    'films/',
    'coverage/',
    'reports/',
    'playwright-report/',
    'test-results/',
  ]),
  {
    files: ['**/*.{svelte,js,mjs}'],
    extends: [js.configs.recommended, ts.configs.strict],
    languageOptions: { globals: globals.browser },
    rules: { eqeqeq: 'error' },
  },
  { files: ['**/*.{js,mjs}'], languageOptions: { globals: globals.node } },
  {
    files: ['**/*.svelte', '**/*.svelte.ts'],
    extends: [svelte.configs.recommended, svelte.configs.prettier],
    languageOptions: { parserOptions: { parser: ts.parser } },
    rules: {
      // The type checker finds undefined names.
      'no-undef': 'off',
      // An effect subscribes to a value by reading it.
      '@typescript-eslint/no-unused-expressions': 'off',
      // Maps and URLs here are replaced, never changed: $state.raw holds them.
      'svelte/prefer-svelte-reactivity': 'off',
    },
  },
  // The comments in these files that disable a rule are for Oxlint.
  { files: ['**/*.svelte.ts'], linterOptions: { reportUnusedDisableDirectives: 'off' } },
);
