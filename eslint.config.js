import { readFileSync } from 'node:fs';
import js from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';
import ts from 'typescript-eslint';
import importRules from './.dependency-cruiser.cjs';
import { typeImports } from './scripts/lint/type-imports.mjs';

// Only with this hook does the typed lint know the properties of other components. The parser reads the variable when it is loaded.
if (process.env.FULL !== undefined)
  process.env.SVELTE_ESLINT_PARSER_EXPERIMENTAL_TS_SYS_HOOK ??= '1';
const { default: svelte } = await import('eslint-plugin-svelte');

// What the same input must give the same output in: no clock, no chance, no browser.
const deterministic = [
  'src/{core,engine,models,lessons,content}/**/*.ts',
  ['src/tools/*/**/*.ts', '!src/tools/*/{page,worker,cli,site,bench}/**'],
];
const page = ['src/{app,present,video}/**', 'src/tools/*/page/**'];

// Oxlint applies the slow rules, mostly those that need types, to .ts files. A rule that needs types and is missing
// from Oxlint's list stops ESLint.
const { rules: oxlintRules } = JSON.parse(
  readFileSync(new URL('.oxlintrc.json', import.meta.url), 'utf8'),
);
const leftToOxlint = Object.fromEntries(
  Object.keys(oxlintRules).map((rule) => [
    `@typescript-eslint/${rule.replace('typescript/', '')}`,
    'off',
  ]),
);

// Oxlint cannot read a component, and ESLint takes minutes to learn their types, so only `npm run test:full` does.
const componentTypes =
  process.env.FULL === undefined
    ? { extends: [ts.configs.disableTypeChecked] }
    : {
        // Types come from other files, so no result in ESLint's cache is valid for another run.
        settings: { startedAt: Date.now() },
        languageOptions: {
          parserOptions: {
            projectService: true,
            tsconfigRootDir: import.meta.dirname,
            extraFileExtensions: ['.svelte'],
          },
        },
      };

const ENUM = {
  selector: 'TSEnumDeclaration',
  message: 'Use a union of string literals.',
};
const EFFECT = {
  selector:
    "CallExpression:matches([callee.name='$effect'], [callee.object.name='$effect'][callee.property.name=/^(pre|root)$/])",
  message:
    'Derive it, or do it in a handler. Only the roots, App.svelte and Embed.svelte, may have effects.',
};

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
  js.configs.recommended,
  ts.configs.strictTypeChecked,
  {
    languageOptions: { globals: globals.browser },
    rules: {
      eqeqeq: 'error',
      // This rule is slow, and enums are banned anyway.
      '@typescript-eslint/no-unsafe-enum-assignment': 'off',
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
      'no-restricted-syntax': ['error', ENUM],
    },
  },
  { files: ['**/*.ts', '**/*.mts'], rules: leftToOxlint },
  { files: ['**/*.svelte'], ...componentTypes },
  {
    files: ['**/*.svelte', '**/*.svelte.ts'],
    extends: [svelte.configs.recommended, svelte.configs.prettier],
    languageOptions: { parserOptions: { parser: ts.parser } },
    // Maps and URLs here are replaced, never changed: $state.raw holds them.
    rules: { 'no-undef': 'off', 'svelte/prefer-svelte-reactivity': 'off' },
  },
  {
    files: ['src/**/*.svelte'],
    plugins: { layers: { rules: { 'type-imports': typeImports } } },
    rules: { 'layers/type-imports': 'error' },
    // ESLint discards its cache when these change.
    settings: { importRules },
  },
  {
    files: ['**/*.ts', '**/*.svelte'],
    // These have standard terms: produce requests, invariant, localized, message summary, frame recorder and video.
    rules: { 'id-denylist': ['error', 'ledger', 'claim', 'told', 'saying', 'reel', 'film'] },
  },
  {
    files: page,
    ignores: ['src/app/shell/App.svelte', 'src/app/shell/embed/Embed.svelte'],
    rules: { 'no-restricted-syntax': ['error', ENUM, EFFECT] },
  },
  {
    files: page,
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              regex: '^d3$',
              importNamePattern:
                '^(select|create$|pointer|transition|active$|axis|brush|drag|zoom)',
              message: 'd3 computes; Svelte owns every node. No selection, transition or axis.',
            },
          ],
        },
      ],
    },
  },
  {
    files: deterministic,
    rules: {
      'no-restricted-properties': [
        'error',
        { object: 'Math', property: 'random', message: 'Chance comes as a seeded Random.' },
        { object: 'Date', property: 'now', message: 'Time comes as nowMs in the state.' },
      ],
    },
  },
  {
    files: deterministic,
    ignores: ['**/*.test.ts'],
    rules: {
      'no-restricted-globals': [
        'error',
        ...['Date', 'performance', 'setTimeout', 'setInterval', 'requestAnimationFrame'],
        ...['window', 'document', 'self', 'globalThis', 'navigator', 'localStorage'],
        ...['fetch', 'indexedDB', 'crypto', 'process', 'Buffer'],
      ],
    },
  },
  {
    files: ['**/*.js', '**/*.mjs', '**/*.cjs'],
    extends: [ts.configs.disableTypeChecked],
    languageOptions: { globals: globals.node },
  },
);
