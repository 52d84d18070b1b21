import { spawn, spawnSync } from 'node:child_process';
import { expect, test } from '@playwright/test';

const START = [
  'node_modules/vite/bin/vite.js',
  'preview',
  '--config',
  'vite/start.config.ts',
  '--host',
  '127.0.0.1',
];

test.skip(({ browserName }) => browserName !== 'chromium', 'It needs no browser.');

test('npm start serves an unchanged build, and ends on its URL @rest', async () => {
  const server = spawn(process.execPath, START, { env: { ...process.env, PORT: '0' } });
  let output = '';
  server.stdout.on('data', (data: Buffer) => (output += data.toString()));
  try {
    await expect.poll(() => output).toMatch(/http:\S+\n$/);
    expect(output).toMatch(/^Nothing has changed.*\n.*Ctrl\+C.*\nisrscope is at \S+\n$/);
    const response = await fetch(`${output.slice(output.indexOf('http')).trim()}learn/`);
    expect(await response.text()).toContain('<title>How Kafka replication works');
  } finally {
    server.kill();
  }
});

test('npm start says what to do about a port that it cannot use @rest', ({ baseURL }) => {
  for (const [PORT, advice] of [
    [new URL(baseURL ?? '').port, 'is already in use. Stop the program'],
    ['abc', '“abc”. Set PORT to a number'],
  ] as const) {
    const { status, stderr } = spawnSync(process.execPath, START, {
      env: { ...process.env, PORT },
      encoding: 'utf8',
    });
    expect(stderr).toContain(advice);
    expect(status).toBe(1);
  }
});
