import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import js from '@eslint/js';
import { ESLint } from 'eslint';
import { parse } from 'jsonc-parser';
import ts from 'typescript-eslint';
import { expect, onTestFinished, test } from 'vitest';

/** The compiler rejects an octal literal, and enums are banned. */
const NOT_NEEDED = ['no-octal', 'no-unsafe-enum-assignment'];

function enabledIn(config: unknown): string[] {
  return Object.entries((config as { rules: Record<string, unknown> }).rules)
    .filter(([, setting]) => ![0, 'off'].some((off) => off === [setting].flat()[0]))
    .map(([name]) => name.replace(/^(@typescript-eslint|typescript)\//, ''));
}

test.each(['src/core/new.ts', 'src/app/run/session.svelte.ts'])(
  'each recommended rule runs exactly once on %s',
  async (file) => {
    const presets = new ESLint({
      overrideConfigFile: true,
      overrideConfig: [js.configs.recommended, ...ts.configs.strictTypeChecked],
    });
    const applied = [
      await new ESLint().calculateConfigForFile(file),
      ...['.oxlintrc.json', '.oxlintrc.typed.json'].map((name): unknown =>
        parse(readFileSync(name, 'utf8')),
      ),
    ].flatMap(enabledIn);
    const wanted = enabledIn(await presets.calculateConfigForFile(file));
    expect(wanted.filter((rule) => !applied.includes(rule))).toEqual(NOT_NEEDED);
    expect(applied).toEqual([...new Set(applied)]);
  },
);

test.each([
  ['src/core/new.ts', 'export enum Kind { One }', 'no-restricted-syntax'],
  ['src/present/new.svelte.ts', '$effect(() => 1);', 'no-restricted-syntax'],
  ['src/tools/logs/page/new.svelte.ts', '$effect(() => 1);', 'no-restricted-syntax'],
])('ESLint finds in %s: %s', async (filePath, code, rule) => {
  const [result] = await new ESLint().lintText(code, { filePath });
  expect(result?.messages.map(({ ruleId }) => ruleId)).toEqual([rule]);
});

test.each([
  ['src/models/a.ts', 'Math.random();', ['no-restricted-properties']],
  ['src/engine/a.ts', 'process.exit();', ['no-restricted-globals']],
  ['src/tools/check/a.ts', 'performance.now();', ['no-restricted-globals']],
  ['src/tools/check/worker/a.ts', 'performance.now();', []],
  ['src/video/a.ts', "import { select } from 'd3'; select('a');", ['no-restricted-imports']],
  ['e2e/a.ts', 'export const film = 1;', ['id-denylist']],
])('Oxlint judges in %s: %s', (file, code, rules) => {
  const cwd = mkdtempSync(join(tmpdir(), 'isrscope-lint-'));
  onTestFinished(() => {
    rmSync(cwd, { recursive: true });
  });
  copyFileSync('.oxlintrc.json', join(cwd, '.oxlintrc.json'));
  mkdirSync(dirname(join(cwd, file)), { recursive: true });
  writeFileSync(join(cwd, file), code);
  const { stdout } = spawnSync(
    process.execPath,
    [resolve('node_modules/oxlint/bin/oxlint'), '--format=json'],
    { cwd, encoding: 'utf8' },
  );
  const { diagnostics } = JSON.parse(stdout) as { diagnostics: { code: string }[] };
  expect(diagnostics.map((each) => each.code)).toEqual(rules.map((rule) => `eslint(${rule})`));
});
