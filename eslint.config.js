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
  // ESLint takes minutes to learn the types of components, so only `npm run test:full` applies these rules.
  process.env.FULL === undefined
    ? []
    : {
        files: ['**/*.svelte'],
        extends: [ts.configs.strictTypeCheckedOnly],
        languageOptions: {
          parserOptions: { projectService: true, extraFileExtensions: ['.svelte'] },
        },
        rules: {
          // This rule is slow, and the source has no enums.
          '@typescript-eslint/no-unsafe-enum-assignment': 'off',
          // Offsets, epochs and coordinates are written into texts everywhere.
          '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
        },
      },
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
