import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { RELEASE_0_2 as release } from '#compatibility/release';
import { settingsFrom } from './check/cli/check-settings';
import { runCli } from '#hosts/cli/main';
import { cli, terminal } from '#hosts/cli/testing/terminal';

const url = (hash: string) => `https://tools.example/${hash}`;

test('run takes a link with the punctuation and the brackets around it', async () => {
  const lesson = url(release.link('lesson'));
  expect(await cli(['run', `<${lesson}|my lesson>.`])).toEqual(await cli(['run', lesson]));
  const scenario = await cli(['run', encodeURIComponent(url('#/kafka/slow-follower).'))]);
  expect([scenario.code, scenario.stdout]).toEqual([
    0,
    (await cli(['run', 'slow-follower'])).stdout,
  ]);
});

test.each([
  ['#/check?zones=1', 'Use isrscope check'],
  ['#/library?q=isr', 'names a page'],
  [release.link('incident'), 'Use isrscope read'],
])('run says what to do with another kind of link (%#)', async (hash, advice) => {
  const { code, stderr } = await cli(['run', url(hash)]);
  expect([code, stderr]).toEqual([2, expect.stringContaining(advice)]);
});

test('check takes the settings of a link, and rejects one that it cannot read', async () => {
  const from = (hash: string) => settingsFrom([url(hash)], { acks: '1' }, terminal().context);
  expect((await from('#/check?replicas=2&unclean=true&zones=1.')).settings).toMatchObject({
    replicas: 2,
    zones: 1,
    unclean: true,
    acks: '1',
  });
  await expect(from('#/check?zones=1.5')).rejects.toThrow('In the link, zones is “1.5”');
  await expect(from('#/check?zone=1')).rejects.toThrow('unknown parameter, “zone”');
});

test('a playlist with an unknown step is replayed with a warning', async () => {
  const withStep = (label: string) =>
    cli(
      ['run', '-'],
      JSON.stringify({ items: [{ modelId: 'kafka', scenarioId: 'slow-follower', beat: label }] }),
    );
  const [known, unknown] = [await withStep('waits'), await withStep('nope')];
  expect(known.stderr).toBe('');
  expect(unknown.stderr).toMatch(/line 1: .*has no step “nope”/);
  expect([unknown.code, unknown.stdout]).toEqual([0, known.stdout]);
});

test('read prints the states of an incident as those of the logs that it was shared from', async () => {
  const [file, log] = [
    release.path('unclean.incident.json'),
    release.path('unclean-election.log.txt'),
  ];
  // An incident is shared without its lines, and so without their messages.
  const ofLog = await cli(['read', log, '--json']);
  const stdout = ofLog.stdout
    .replace(/^"messages": .*/m, '"messages": [],')
    .replaceAll(/"lines":\[.*?\]/g, '"lines":[]');
  const utf16 = Buffer.from(`\ufeff${release.text('unclean.incident.json')}`, 'utf16le');
  for (const name of [file, '-', `${url(release.link('incident'))}).`]) {
    expect(await cli(['read', name, '--json'], utf16)).toMatchObject({
      code: 0,
      stdout,
      stderr: '',
    });
  }
  const text = (await cli(['read', file])).stdout;
  expect(text).toMatch(/unclean/i);
  expect(text).not.toContain('From :');
  expect((await cli(['read', file, log])).stderr).toContain('Read it on its own');
  const cut = await cli(['read', '-'], release.text('unclean.incident.json').slice(0, -9));
  expect([cut.code, cut.stderr]).toEqual([2, expect.stringContaining('Cannot open stdin (line 1')]);
});

test('a replay shows its progress on stderr, and prints the same', async () => {
  const producers = Array.from({ length: 24 }, (_, at) => ({ client: `p${at}`, intervalMs: 50 }));
  const text = JSON.stringify({
    config: { brokers: 6, clients: { producers } },
    commands: [{ type: 'advanceClock', ms: 60 }],
  });
  const [piped, interactive] = [terminal(text), terminal(text)];
  await runCli(['run', '-'], { ...piped.context, progressIntervalMs: 0, showStatus: undefined });
  await runCli(['run', '-'], { ...interactive.context, progressIntervalMs: 0 });
  expect(piped.output.stderr).toMatch(/^(isrscope: .* \d+%\n)+$/);
  expect(interactive.output.statuses.slice(-2)).toEqual([expect.stringMatching(/\d+%$/), '']);
  expect(piped.output.stdout).toBe((await cli(['run', '-'], text)).stdout);
});

test.each([
  ['check', '#/kafka/slow-follower', 'Use isrscope run'],
  ['check', release.link('incident'), 'Use isrscope read'],
  ['check', '#/kips/lost-record', 'use isrscope record'],
  ['read', '#/kafka/slow-follower', 'Use isrscope run'],
  ['read', '#/check?zones=1', 'Use isrscope check'],
])('%s names the command for another kind of link (%#)', async (command, hash, advice) => {
  const { code, stderr } = await cli([command, hash]);
  expect([code, stderr]).toEqual([2, expect.stringContaining(advice)]);
});

test('read takes a gzipped incident, and rejects one that is truncated or too large', async () => {
  const text = release.text('unclean.incident.json');
  const read = (input: string | Buffer) => cli(['read', '-'], input);
  expect(await read(gzipSync(text))).toEqual(await read(text));
  const truncated = await read(gzipSync(text).subarray(0, -20));
  expect([truncated.code, truncated.stderr]).toEqual([2, expect.stringContaining('Cannot read')]);
  const padding = Array<Buffer>(200).fill(gzipSync(' '.repeat(1 << 20)));
  const large = await read(Buffer.concat([gzipSync(text), ...padding]));
  expect([large.code, large.stderr]).toEqual([2, expect.stringMatching(/Mi?B/)]);
});
