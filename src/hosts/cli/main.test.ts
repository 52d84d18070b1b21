import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { EXPORTED_RUN, PLAYLIST, TYPED_RUN } from '#documents/files/testing/samples';
import { writeLesson } from '#documents/files/lesson-format';
import { identify, readAs } from '#documents/files/read-file';
import { scenarios } from '#content/catalogue';
import scenario from '#content/scenarios/minikafka/shrink-recover-fence.md';
import * as limits from '#base/limits';
import { openTab } from '#worker/testing/worlds';
import { printRun } from './run';
import { serveFolder } from './static-server';
import { withRecorder, cli as cliIn, terminal } from './testing/terminal';
import { busyRunFile, TEN_MINUTES } from '#worker/testing/long-runs';

const folder = mkdtempSync(join(tmpdir(), 'isrscope-cli-'));
const page = join(folder, 'page');
mkdirSync(page);
writeFileSync(join(page, 'index.html'), '<title>page</title>');
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function file(name: string, text: string) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** Its recorder prints what it was asked to record. */
async function cli(args: string[], stdin = '') {
  let recorded: string | undefined;
  const result = await cliIn(args, stdin, {
    pageFolder: () => Promise.resolve(page),
    ...withRecorder({
      OPTIONS_HELP: '  --fps N',
      async record(names, resolveNames) {
        recorded = JSON.stringify(await resolveNames(names));
        return 0;
      },
    }),
  });
  return { ...result, stdout: recorded ?? result.stdout };
}

test('prints its version, and help for every subcommand', async () => {
  expect(await cli(['--version'])).toMatchObject({ code: 0, stdout: '1.2.3\n' });
  for (const name of ['serve', 'run', 'link', 'record']) {
    expect((await cli(['--help'])).stdout).toContain(`\n  ${name} `);
    expect((await cli([name, '--help'])).stdout).toMatch(
      new RegExp(`^Usage: isrscope ${name} [^]* --`),
    );
  }
});

test.each([
  [[], 'Usage: isrscope COMMAND'],
  [['serv'], 'You may mean “serve”'],
  [['run'], 'Name one file or scenario'],
  [['run', 'slow-follower', '--jsn'], "Unknown option '--jsn'.\nUsage: isrscope run"],
  [['run', 'slow-folower'], 'You may mean “slow-follower”'],
  [['run', folder], 'is a folder'],
  [['run', file('bad.json', '{\n"commands": [}')], 'bad.json (line 2, column 14)'],
  [
    ['run', file('twice.json', '{"commands": [],\n"config": {"brokers": [1, 1]}}')],
    '(line 2, column 12)',
  ],
  [['serve', join(folder, 'missing.json')], 'There is no file'],
  [['serve', folder], 'is a folder. Name a lesson file.'],
  [['serve', 'a.json', 'b.json'], 'Unexpected argument “b.json”'],
  [['serve', '--port', '70000'], 'must be a number from 0 to 65535'],
])('rejects wrong input on stderr, case %#', async (args, message) => {
  const result = await cli(args);
  expect(result).toMatchObject({ code: 2, stdout: '' });
  expect(result.stderr).toContain(message);
});

describe('run', () => {
  test('prints JSON lines, of which the last is the end state', async () => {
    const { code, lines } = await cli(['run', file('typed.json', TYPED_RUN), '--json']);
    expect(code).toBe(0);
    expect(lines.at(-1)).toMatch(
      /^\{"leader":2,"leaderEpoch":1,"isr":\[2,3\],"highWatermark":\d,"summary":\{.*\}\}$/,
    );
    const frames = lines.slice(0, -1).map((line) => (JSON.parse(line) as { frame: number }).frame);
    expect(frames).toEqual(frames.map((_, index) => index));
  });

  test('prints the end state of each of several partitions, and what any of them has lost', async () => {
    const replicas = [
      [1, 2, 3],
      [2, 3, 1],
    ];
    const commands = [
      { type: 'disconnect', node: 2 },
      { type: 'produce', acks: 1, values: ['b'], partition: 1 },
      { type: 'advanceClock', ms: 20_000 },
    ];
    const config = { kafka: { topics: [{ name: 'orders', replicas }] } };
    const text = JSON.stringify({ config, commands });
    const printed = (await cli(['run', '-'], text)).lines;
    expect(printed.filter((line) => /^End state|^\d.* lost/.test(line))).toEqual([
      'End state of orders-0: leader 1, leader epoch 0, ISR {1, 3}, high watermark 0',
      'End state of orders-1: leader 3, leader epoch 1, ISR {1, 3}, high watermark 0',
      '1 acknowledged record was lost: “b”.',
    ]);
    const { lines } = await cli(['run', '-', '--json'], text);
    expect(JSON.parse(lines.at(-1) ?? '')).toMatchObject({
      leader: 1,
      partitions: [{ name: 'orders-0' }, { name: 'orders-1', leader: 3 }],
    });
  });

  test('reads the standard input, and prints -1 for no leader', async () => {
    const commands = [
      { type: 'crash', node: 1 },
      { type: 'advanceClock', ms: 20_000 },
    ];
    const text = JSON.stringify({ config: { brokers: [1] }, commands });
    expect((await cli(['run', '-', '--json'], text)).lines.at(-1)).toContain('{"leader":-1,');
  });

  test('prints the page’s clock, and names the acknowledged records that were lost', async () => {
    const commands = [
      { type: 'disconnect', node: 1 },
      { type: 'produce', acks: 1, values: ['b'] },
      { type: 'advanceClock', ms: 20_000 },
    ];
    const text = JSON.stringify({ commands });
    const { lines } = await cli(['run', '-'], text);
    expect(lines[0]).toMatch(/^ +0 +0\.000 s {2}Broker 1 is the leader/);
    expect(lines).toContain('1 acknowledged record was lost: “b”.');
    expect(JSON.parse((await cli(['run', '-', '--json'], text)).lines.at(-1) ?? '')).toEqual({
      ...{ leader: 2, leaderEpoch: 1, isr: [2, 3], highWatermark: 0 },
      summary: {
        isAllClear: false,
        records: { acknowledged: 1, failed: 0, lost: 1, duplicated: 0, reordered: 0 },
        commands: [],
        sentences: lines.slice(lines.findIndex((line) => line.startsWith('End state')) + 1),
      },
    });
    const producer = { client: 'p', config: { acks: '1' }, intervalMs: 2_000 };
    const config = { clients: { producers: [producer], consumers: [] } };
    const ofProducer = JSON.stringify({ config, commands: commands.toSpliced(1, 1) });
    expect((await cli(['run', '-'], ofProducer)).stdout).toMatch(
      /^\d+ acknowledged records were lost/m,
    );
  });

  test('rejects a run that exceeds a limit, and names the limit', async () => {
    const limit = vi.spyOn(limits, 'RUN_FRAMES_MAX', 'get').mockReturnValue(5_000 as never);
    onTestFinished(() => {
      limit.mockRestore();
    });
    const { code, stdout, stderr } = await cli(['run', '-'], busyRunFile([TEN_MINUTES], true));
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain('the limit of 5,000 frames. Advance the clock by less time');
  });

  test('replays the scenarios of a playlist', async () => {
    const { stdout } = await cli(['run', 'kafka/slow-follower']);
    expect(stdout).toMatch(/\nEnd state: leader 1, leader epoch 0, ISR \{1, 2, 3\}/);
    expect(await cli(['run', file('talk.json', PLAYLIST)])).toMatchObject({ code: 0, stdout });
  });

  // src/content checks the expectations of every scenario.
  test.each([
    ['of Kafka', 'leader-failover'],
    ['with several partitions', 'topic-across-brokers'],
    ['of MiniKafka', 'shrink-recover-fence'],
  ])('finds that a built-in scenario %s meets its expectations', async (_, id) => {
    expect(await cli(['run', id])).toMatchObject({ code: 0, stderr: '' });
  });

  test('reports an expectation that fails', async () => {
    const { output, context } = terminal();
    const checks = [{ after: scenario.start.label, expect: { leader: 3 } }];
    expect(await printRun({ scenario: { ...scenario, checks } }, { json: true }, context)).toBe(
      false,
    );
    expect(output.stderr).toContain('leader is 1 instead of 3');
  });
});

test('record passes scenarios and files to the recorder, each file under a name of its own', async () => {
  const run = file('My run.isrscope.json', EXPORTED_RUN);
  const { stdout } = await cli(['record', file('list.json', PLAYLIST), run, run]);
  expect(JSON.parse(stdout)).toMatchObject({
    subjects: [{ id: 'list.playlist' }, { id: 'my-run.run' }, { id: 'my-run.2.run' }],
  });
});

test('record takes a talk as one document', async () => {
  const step = (scenarioId: string) => ({ modelId: 'kafka', scenarioId, beat: 'start' });
  const items = [
    { slide: 'title', heading: 'Welcome' },
    step('log-truncation'),
    { slide: 'section', heading: 'Faults' },
    step('log-truncation'),
    step('slow-follower'),
    { slide: 'summary', heading: 'Remember' },
  ];
  const talk = file('Monday.playlist.json', JSON.stringify({ title: 'A talk', items }));
  const { subjects } = JSON.parse((await cli(['record', talk, 'talk-15'])).stdout) as {
    subjects: [{ text: string }, string];
  };
  expect(subjects).toMatchObject([{ id: 'monday.playlist', isLesson: true }, 'talk-15']);
  const { start, steps } = readAs('lesson', { text: subjects[0].text, name: null });
  expect(
    [start, ...steps.map(({ beat }) => beat)].map((each) => each?.include?.scenario ?? each?.name),
  ).toEqual(['Welcome', 'log-truncation', 'Faults', 'log-truncation', 'slow-follower', 'Remember']);
});

test('record takes a Try it by its link and by its position', async () => {
  const lesson = 'follower-leaves-the-isr';
  const recorded = async (name: string): Promise<unknown> =>
    JSON.parse((await cli(['record', name])).stdout);
  const tryAt = 'try-4000-20000';
  const sweep = { id: `${lesson}.try-20000`, lesson, tryAt };
  for (const prefix of ['', 'kafka/', 'https://tools.example/#/kafka/'])
    expect(await recorded(`${prefix}${lesson}/${tryAt}`)).toMatchObject({ subjects: [sweep] });
  for (const prefix of ['', 'kafka/', 'https://tools.example/#/kafka/'])
    expect(await recorded(`${prefix}leader-and-followers/try2-5-1`)).toMatchObject({
      subjects: [{ id: 'leader-and-followers.try-1', tryAt: 'try-5-1', namedAt: 'try2-5-1' }],
    });
  expect((await cli(['record', 'slow-follower/try'])).stderr).toContain('has no Try it');
});

test('run, record and link accept a playlist with slides', async () => {
  const slide = { slide: 'title', heading: 'Hello' };
  const { items } = readAs('playlist', { text: PLAYLIST, name: null });
  const talk = file('slides.json', JSON.stringify({ items: [slide, ...items] }));
  const link = (await cli(['link', talk])).stdout.trim();
  expect((await identify(link, null)).text).toContain(JSON.stringify(slide));
  expect(await cli(['run', link])).toEqual(await cli(['run', 'slow-follower']));
  expect(JSON.parse((await cli(['record', talk])).stdout)).toMatchObject({
    subjects: [{ id: 'slides.playlist' }],
  });
  expect(await cli(['run', '-'], JSON.stringify({ items: [slide] }))).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('has slides but no steps') as string,
  });
});

test('serve gives out the page and nothing beside it, and reports a busy port', async () => {
  symlinkSync(folder, join(page, 'link'), 'junction');
  file('page-beside.txt', 'outside');
  const server = await serveFolder(page, 0);
  try {
    expect(server.url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/);
    expect(await (await fetch(`${server.url}?lang=zh`)).text()).toBe('<title>page</title>');
    for (const path of ['..%2fpage-beside.txt', 'link/page-beside.txt', '%00', '%', 'missing.js']) {
      expect((await fetch(server.url + path)).status, path).toBe(404);
    }
    const busy = await cli(['serve', '--port', new URL(server.url).port]);
    expect(busy).toMatchObject({ code: 1, stdout: '' });
    expect(busy.stderr).toMatch(/is already in use[^]*your work separately for each port/);
  } finally {
    await server.close();
  }
});

test('serve redirects to a folder’s trailing slash, and knows the type of the sitemap', async () => {
  mkdirSync(join(page, 'learn/lesson'), { recursive: true });
  file('page/learn/lesson/index.html', '<title>article</title>');
  file('page/sitemap.xml', '<urlset/>');
  const server = await serveFolder(page, 0);
  try {
    const article = await fetch(`${server.url}learn/lesson?a=b/c`);
    expect(article.url).toBe(`${server.url}learn/lesson/?a=b/c`);
    expect(await article.text()).toBe('<title>article</title>');
    expect((await fetch(`${server.url}learn`)).status).toBe(404);
    const { headers } = await fetch(`${server.url}sitemap.xml`);
    expect(headers.get('content-type')).toBe('application/xml');
  } finally {
    await server.close();
  }
});

test('serve sends a range of a file that was written after it started, and survives invalid ranges', async () => {
  const server = await serveFolder(page, 0);
  const get = (range: string) => fetch(`${server.url}video.mp4`, { headers: { range } });
  try {
    file('page/video.mp4', '0123456789');
    expect((await get('bytes=10-')).status).toBe(416);
    expect((await get('bytes=5-2')).status).toBe(416);
    const part = await get('bytes=2-5');
    expect([part.status, await part.text()]).toEqual([206, '2345']);
    expect(Object.fromEntries(part.headers)).toMatchObject({
      'content-range': 'bytes 2-5/10',
      'content-type': 'video/mp4',
    });
    expect(await (await get('bytes=7-')).text()).toBe('789');
    expect(await (await get('bytes=-2')).text()).toBe('89');
    expect(await (await get('bytes=0-0')).text()).toBe('0');
  } finally {
    await server.close();
  }
});

test('serve only reads, and tells browsers not to guess or to reuse a response', async () => {
  file('page/licences.txt', '© 作者');
  const server = await serveFolder(page, 0);
  try {
    expect((await fetch(server.url, { method: 'POST' })).status).toBe(405);
    const { headers } = await fetch(`${server.url}licences.txt`, { method: 'HEAD' });
    expect(Object.fromEntries(headers)).toMatchObject({
      'cache-control': 'no-cache',
      'content-type': 'text/plain; charset=utf-8',
      'x-content-type-options': 'nosniff',
    });
  } finally {
    await server.close();
  }
});

test('an article’s URL names its scenario', async () => {
  const site = 'https://tools.example/isrscope/';
  const byId = await cli(['run', 'slow-follower']);
  expect(await cli(['run', `<${site}learn/slow-follower/#3>.`])).toEqual(byId);
  for (const path of ['learn/', 'learn/invent/', 'zh/learn/invent/#majority'])
    expect((await cli(['run', site + path])).stderr).toContain('Open it in a browser');
});

describe('link', () => {
  const BASE = 'https://tools.example/isrscope/';
  const linkOf = async (text: string, ...options: string[]) =>
    (await cli(['link', '-', '--base', BASE, ...options], text)).stdout.trim();

  test('warns unless everyone can open the link', async () => {
    const warning = async (...options: string[]) =>
      (await cli(['link', 'leader-failover', ...options])).stderr;
    expect(await warning()).toMatch(/only on this computer.*--base/);
    expect(await warning('--base', 'http://10.0.0.7/')).toContain('only inside its network');
    expect(await warning('--base', BASE)).toBe('');
  });

  test('prints what Share copies, for a run and for a lesson', async () => {
    const tab = openTab({ scenarios });
    const lesson = writeLesson(scenario);
    const { run } = await tab.ask({ type: 'importRun', text: TYPED_RUN });
    const added = await tab.ask({ type: 'addLesson', text: lesson, name: null, keep: true });
    const shared = async (id: string, frame: number) =>
      (await tab.ask({ type: 'portableId', id, frame })).id;
    expect(await linkOf(TYPED_RUN)).toBe(`${BASE}#/${run.modelId}/${await shared(run.runId, 0)}`);
    expect(await linkOf(lesson, '--frame', '5')).toBe(
      `${BASE}#/minikafka/${await shared(added.id, 5)}`,
    );
  });

  test('prints a link that run and record open like the file', async () => {
    for (const text of [EXPORTED_RUN, writeLesson(scenario), PLAYLIST]) {
      expect(await cli(['run', await linkOf(text)])).toEqual(await cli(['run', '-'], text));
    }
    const link = await linkOf(EXPORTED_RUN);
    expect(JSON.parse((await cli(['record', link])).stdout)).toMatchObject({
      subjects: [{ code: link.split('/').at(-1) }],
    });
    expect(await cli(['run', `${BASE}#/kafka/slow-follower/3`])).toEqual(
      await cli(['run', 'slow-follower']),
    );
  });

  test('reports a cut link, a local URL and wrong options', async () => {
    const link = await linkOf(EXPORTED_RUN);
    for (const [args, message] of [
      [['run', link.slice(0, -20)], 'This link is incomplete'],
      [['run', `${BASE}#/run/run-1234/5`], 'Use Share'],
      [['link', link, '--base', 'tools.example'], 'must be a URL'],
      [['link', link, '--frame', '9999'], 'a number from 0 to'],
    ] as const) {
      const { code, stdout, stderr } = await cli([...args]);
      expect([code, stdout]).toEqual([2, '']);
      expect(stderr).toContain(message);
    }
  });
});

test('a loss fails the check even if nobody reads its output', async () => {
  const args = ['scripts/cli.mjs', 'check', '--replicas', '1', '--fail-on-loss', 'one-disk'];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'ignore'] });
  child.stdout.destroy();
  expect(await once(child, 'exit')).toEqual([1, null]);
});

test.each([
  ['producers: app delivery.timeout.ms=5', 4],
  ['producers:\n  - one acks=1\n  - two request.timeout.ms=soon', 6],
  ['producers: app\nconsumers: app', 5],
  ['consumers: app fetch.max.wait.ms=-1', 4],
  ['replica.selector.class: RackAwareReplicaSelector', 4],
])('reports a lesson’s %j, which only the model rejects, on line %i', async (setting, line) => {
  const head = `---\ntitle: Mine\nbrokers: 3\n${setting}\nmin.insync.replicas: 2\n---`;
  const { stderr } = await cli([
    'run',
    file('setting.md', `${head}\n## One\n~~~run\nwait 1s\n~~~`),
  ]);
  expect(stderr).toContain(`(line ${line})`);
});
