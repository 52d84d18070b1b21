import { existsSync, readFileSync } from 'node:fs';
import js from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';
import { parse } from 'jsonc-parser';
import ts from 'typescript-eslint';

// Only with this hook does the typed lint know the properties of other components. The parser reads the variable when it is loaded.
if (process.env.FULL !== undefined)
  process.env.SVELTE_ESLINT_PARSER_EXPERIMENTAL_TS_SYS_HOOK ??= '1';
const { default: svelte } = await import('eslint-plugin-svelte');

// Oxlint is many times as fast, so it lints the .ts files. ESLint lints components and JavaScript, and applies to .ts
// files only the rules that Oxlint lacks. scripts/lint/rules.test.ts checks that each rule runs exactly once.
const oxlint = parse(readFileSync(new URL('.oxlintrc.json', import.meta.url), 'utf8'));
const page = oxlint.overrides.find(({ rules }) => 'no-restricted-imports' in rules);
const JAVASCRIPT = '**/*.{js,mjs,cjs}';

/** Parsing is what takes long, so ESLint skips a .ts file that cannot have the syntax that it bans. */
const mayHaveBannedSyntax = (path) =>
  /\.m?ts$/.test(path) &&
  (!existsSync(path) || /\benum\s|\$effect/.test(readFileSync(path, 'utf8')));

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
  message: 'Use a union of string literals, which is the same in a stored file as in the code.',
};
const EFFECT = {
  selector:
    "CallExpression:matches([callee.name='$effect'], [callee.object.name='$effect'][callee.property.name=/^(pre|root)$/])",
  message:
    'An effect hides when things happen. Derive it, or do it in a handler. Only the roots, App.svelte and Embed.svelte, may have effects.',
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
  {
    files: ['**/*.svelte', JAVASCRIPT],
    extends: [js.configs.recommended, ts.configs.strictTypeChecked],
    languageOptions: { globals: globals.browser },
    rules: {
      // .oxlintrc.json has the reasons for this rule.
      eqeqeq: oxlint.rules.eqeqeq,
      // This rule is slow, and enums are banned anyway.
      '@typescript-eslint/no-unsafe-enum-assignment': 'off',
      // Offsets, epochs and coordinates are written into texts everywhere.
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
      'no-restricted-syntax': ['error', ENUM],
    },
  },
  {
    files: [mayHaveBannedSyntax, '**/*.svelte.ts'],
    extends: [ts.configs.base],
    // The comments in these files that disable a rule are for Oxlint.
    linterOptions: { reportUnusedDisableDirectives: 'off' },
    rules: { 'no-restricted-syntax': ['error', ENUM] },
  },
  { files: ['**/*.svelte'], ...componentTypes },
  {
    files: ['**/*.svelte', '**/*.svelte.ts'],
    extends: [svelte.configs.recommended, svelte.configs.prettier],
    languageOptions: { parserOptions: { parser: ts.parser } },
    rules: {
      // The type checker finds undefined names.
      'no-undef': 'off',
      // Maps and URLs here are replaced, never changed: $state.raw holds them.
      'svelte/prefer-svelte-reactivity': 'off',
    },
  },
  {
    files: ['**/*.svelte'],
    // .oxlintrc.json has the names and their reason.
    rules: { 'id-denylist': oxlint.rules['id-denylist'] },
  },
  {
    files: page.files,
    ignores: ['src/app/shell/App.svelte', 'src/app/shell/embed/Embed.svelte'],
    rules: { 'no-restricted-syntax': ['error', ENUM, EFFECT] },
  },
  { files: page.files, ignores: ['**/*.ts'], rules: page.rules },
  {
    files: [JAVASCRIPT],
    extends: [ts.configs.disableTypeChecked],
    languageOptions: { globals: globals.node },
  },
);
