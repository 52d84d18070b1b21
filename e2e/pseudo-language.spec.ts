import { execFile } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { serveFolder } from '#hosts/cli/static-server';
import { readMessages } from '#scripts/texts/catalogues';
import { expect, SimulatorPage, test } from './simulator-page';

const LESSON = 'leader-failover';
const PROJECT = [
  ...['src', 'docs', 'public', 'scripts', 'vite', 'index.html', 'LICENSE'],
  ...['package.json', 'svelte.config.js', 'tsconfig.json', 'vite.config.ts'],
];

/** A copy of the project with the language `qps`. It puts each text in brackets, and lacks the log reader and all lessons but one. */
function projectWithPseudoLanguage() {
  const root = mkdtempSync(join(tmpdir(), 'isrscope-pseudo-'));
  for (const name of PROJECT) cpSync(name, join(root, name), { recursive: true });
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction');
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  const line = "  qps: { tag: 'qps', name: 'Pseudo' },";
  write(
    'src/base/i18n/languages.ts',
    readFileSync('src/base/i18n/languages.ts', 'utf8').replace('} satisfies', `${line}\n$&`),
  );
  const catalogues: Record<string, Record<string, Record<string, string>>> = {};
  for (const { catalogue, area, key, text } of readMessages('.', 'en', 'en'))
    if (catalogue !== 'logs') ((catalogues[catalogue] ??= {})[area] ??= {})[key] = `⟦${text}⟧`;
  for (const [name, areas] of Object.entries(catalogues))
    write(`src/locales/qps/${name}.json`, JSON.stringify(areas));
  write(
    `src/locales/qps/lessons/${LESSON}.md`,
    '---\ntitle: ⟦Failover⟧\nsummary: ⟦A summary⟧\n---\n\n## ⟦Start⟧ {#start}\n\n⟦The first caption.⟧\n',
  );
  write(
    'src/locales/qps/words/search.json',
    JSON.stringify({ terms: { qxfail: 'unclean election' } }),
  );
  return root;
}

test('a language is its folder and one line', async ({ page }) => {
  const root = projectWithPseudoLanguage();
  const node = async (...args: string[]) =>
    (await promisify(execFile)(process.execPath, args, { cwd: root })).stdout;
  try {
    const stray = join(root, 'src/locales/qps/lessons/stray.md');
    writeFileSync(stray, '');
    const report = await node('scripts/typescript.mjs', 'scripts/texts/report.ts', 'qps').then(
      () => 'The stray lesson was accepted.',
      (error: unknown) => (error as { stdout: string }).stdout,
    );
    rmSync(stray);
    expect(report).toContain('stray.md: No lesson in src/content has this name');
    expect(report).toMatch(/^logs\.json +(\d+) +\1 +0$/m);
    expect(report).toMatch(/^page\.json +\d+ +0 +0$/m);
    expect(report).toContain('Missing: src/locales/qps/essay.md');
    expect(report).not.toContain(LESSON);

    await node('node_modules/vite/bin/vite.js', 'build', '--mode', 'page', '--outDir', 'site');
    const server = await serveFolder(join(root, 'site'), 0);
    try {
      const simulator = new SimulatorPage(page, server.url);
      await simulator.open(`#/kafka/${LESSON}`);
      await page.getByRole('button', { name: 'More actions' }).click();
      await expect(page.getByRole('button', { name: /中文/ })).toBeVisible();
      await page.getByRole('button', { name: /Pseudo/ }).click();
      await expect(page.locator('html')).toHaveAttribute('lang', 'qps');
      await expect(simulator.captionText).toContainText('⟦The first caption.⟧');

      // The choice is saved, and each page brings its own catalogues.
      await page.reload();
      await simulator.open('#/library?q=qxfail');
      await expect(page.getByRole('heading', { level: 1 })).toContainText('⟦');
      await expect(page.getByRole('link', { name: /unclean/i }).first()).toBeVisible();
      await simulator.open('#/logs');
      await expect(page.getByRole('navigation', { name: /^⟦/ }).first()).toBeVisible();
      await expect(
        page.getByRole('link', { name: 'Example: a cluster', exact: true }),
      ).toBeVisible();
    } finally {
      await server.close();
    }
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
});
