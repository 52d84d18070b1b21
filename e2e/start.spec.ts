import { spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { expect, test } from '@playwright/test';
import { TEST_MS, WAIT_MS } from '#testing/time-limits';
import { START } from './start-command';
import { keptForOfflineUse } from './static-host';

test('npm start serves an unchanged build, and ends on its URL', async () => {
  const server = spawn(process.execPath, START, { env: { ...process.env, PORT: '0' } });
  let output = '';
  server.stdout.on('data', (data: Buffer) => (output += data.toString()));
  try {
    await expect.poll(() => output).toMatch(/http:\S+\n$/);
    expect(output).toMatch(/^Nothing has changed.*\n.*Ctrl\+C.*\nisrscope is at \S+\n$/);
    const response = await fetch(`${output.slice(output.indexOf('http')).trim()}learn/`);
    expect(await response.text()).toContain('<title>How Kafka replication works');
    expect((await fetch(`${response.url}no-such-article/`)).status).toBe(404);
  } finally {
    server.kill();
  }
});

test('after a change, npm start serves the page before its articles, and works offline', async ({
  browser,
}) => {
  // The site's URL is among what a build is made from.
  const env = { ...process.env, PORT: '0', SITE_URL: `https://example.org/${randomUUID()}/` };
  const server = spawn(process.execPath, START, { env });
  let output = '';
  server.stdout.on('data', (data: Buffer) => (output += data.toString()));
  server.stderr.on('data', (data: Buffer) => (output += data.toString()));
  const context = await browser.newContext({ serviceWorkers: 'allow' });
  try {
    const hasEnded = () => /http:\S+\n/.test(output) || server.exitCode !== null;
    await expect.poll(hasEnded, { timeout: TEST_MS }).toBe(true);
    expect(output).toContain('The articles are still being rendered');
    const url = /http:\S+/.exec(output)?.[0] ?? '';
    const page = await context.newPage();
    await page.goto(`${url}#/kafka/leader-failover`);
    await expect(page.getByTestId('stage')).toBeVisible();

    expect(await (await fetch(`${url}learn/invent`)).text()).toContain('<meta name="generator"');
    await keptForOfflineUse(page);
    server.kill();
    await once(server, 'exit');
    await page.reload();
    await expect(page.getByTestId('stage')).toBeVisible();
    await page.goto(`${url}learn/invent/`);
    await expect(page).toHaveTitle(/replication/i);
    await expect(page.locator('html')).toHaveAttribute('data-script');
  } finally {
    server.kill();
    await context.close();
  }
});

test('npm start says what to do about a port that it cannot use', ({ baseURL }) => {
  const { port } = new URL(baseURL ?? '');
  const taken = /is already in use\. Stop the program[^]*your work separately for each port/;
  for (const [PORT, args, advice] of [
    // Without PORT, it does not move to a free port either.
    ['', ['--port', port], taken],
    [port, [], taken],
    ['abc', [], /“abc”\. Set PORT to a number/],
  ] as const) {
    const { status, stderr } = spawnSync(process.execPath, [...START, ...args], {
      env: { ...process.env, PORT },
      encoding: 'utf8',
      timeout: WAIT_MS,
    });
    expect(stderr).toMatch(advice);
    expect(status).toBe(1);
  }
});
