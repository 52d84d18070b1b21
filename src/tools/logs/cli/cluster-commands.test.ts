import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { clusterText, topicText } from '../testing/cluster-text';
import { IncidentText } from '../testing/incident-text';
import { RECORDED_CLUSTER } from '../testing/recorded-cluster';
import { cli } from '#hosts/cli/testing/terminal';

const HEALTHY = clusterText({ brokers: 6, partitions: 60, zones: 3 });
const PARTIAL = HEALTHY.replace(/\tTopic.*\n/, '');
const DOWN = join(RECORDED_CLUSTER, 'describe-2-broker-down.txt');

async function json(args: string[], stdin = '') {
  const { code, stdout } = await cli([...args, '--json'], stdin);
  return [code, JSON.parse(stdout) as Record<string, unknown>] as const;
}

describe('read', () => {
  const text = new IncidentText({ brokers: 30, partitions: 500, zones: 3 }).fence(60, 3);
  text.start(200, 3).rejoin([210, 300], 3, ({ topic }) => topic !== 'topic-1');
  const input = `${text.log}${text.describe(900)}`;

  test('prints the story first, and --summary prints it alone in about a screen', async () => {
    const [whole, summary] = [
      await cli(['read', '-'], input),
      await cli(['read', '-', '--summary'], input),
    ];
    expect(summary.lines[0]).toBe('5 partitions are under-replicated');
    expect(summary.stdout).toMatch(
      /10:01:00 +The controller fences broker 3[^]*10:03:22 +Broker 3 is unfenced/,
    );
    expect(summary.lines.length).toBeLessThan(40);
    // The whole story has the summary's lines, with details between them and an example for each event.
    const shared = whole.lines
      .map((line) => line.replace(/ An example is \S+(?= \(stdin)/, ''))
      .filter((line) => summary.lines.includes(line));
    expect(shared.slice(0, 20)).toEqual(summary.lines.slice(0, 20));
    expect(whole.stdout).toMatch(/\ntopic-0-0, replicas[^]*Which broker can be restarted/);
  });

  test('--json gains the story and the brokers', async () => {
    const [, result] = await json(['read', DOWN, '--zone', 'a=1,4']);
    expect(Object.keys(result)).toEqual([
      'partitions',
      'safeToRestart',
      'messages',
      'story',
      'brokers',
    ]);
    expect(result['brokers']).toContainEqual({
      id: 1,
      zone: 'a',
      status: 'outOfSync',
      replicas: 3,
      leaders: 0,
      preferredLeaders: 2,
      missingFromIsrs: 3,
    });
  });

  test('--markdown prints only the report, and excludes the other formats', async () => {
    expect((await cli(['read', DOWN, '--markdown'])).stdout).toMatch(
      /^# 1 partition rejects(?![^]*Read 8 lines)/,
    );
    expect((await cli(['read', DOWN, '--markdown', '--json'])).code).toBe(2);
  });
});

describe('what-if', () => {
  test('prints totals', async () => {
    expect(await json(['what-if', DOWN, '--stop', '3'])).toEqual([
      1,
      {
        safe: false,
        before: { offline: 0, belowMinIsr: 1, underReplicated: 3 },
        after: { offline: 1, belowMinIsr: 2, underReplicated: 5 },
        newLeader: 1,
      },
    ]);
  });

  test.each([
    ['one broker', HEALTHY, '2', 0, true],
    ['too many', HEALTHY, '1, 2,3', 1, false],
    ['incomplete output', PARTIAL, '2', 1, null],
    ['a broker that incomplete output lacks', PARTIAL, '9', 1, null],
    ['no known minimum', clusterText({ brokers: 3, partitions: 3, minIsr: null }), '2', 1, null],
  ])('%s', async (_, input, stop, code, safe) => {
    expect(await json(['what-if', '-', '--stop', stop], input)).toMatchObject([code, { safe }]);
  });

  test('a zone is not safe to stop while some broker has none', async () => {
    const stop = (...zones: string[]) =>
      json(['what-if', '-', '--stop', 'a', ...zones.flatMap((zone) => ['--zone', zone])], HEALTHY);
    expect(await stop('a=1')).toMatchObject([1, { safe: null }]);
    expect(await stop('a=1', 'b=2,3,4,5,6')).toMatchObject([0, { safe: true }]);
  });

  test('a missing follower may be needed while the minimum is unknown', async () => {
    const input = topicText('t', null, [{ replicas: [1, 2, 3], isr: [1] }]);
    expect((await cli(['what-if', '-', '--stop', '3'], input)).stdout).toContain(
      'only if necessary',
    );
  });

  test('takes a zone, and names the partitions', async () => {
    const { stdout } = await cli(['what-if', DOWN, '--zone', 'c=3', '--stop', 'c']);
    expect(stdout).toMatch(/^Without broker 3:\n {2}Go offline +1 +audit-0\n[^]*Not safe/);
  });

  test.each([
    [['--stop', '9'], HEALTHY, 'Broker 9 holds no replica'],
    [['--stop', 'west'], HEALTHY, 'neither a broker id nor a zone'],
    [['--stop', '1,'], HEALTHY, 'Name the brokers'],
    [[], HEALTHY, 'Name the brokers'],
    [['--stop', '1', '4'], HEALTHY, 'as in --stop 1,4'],
    [['--stop', '1', '--zone', 'a'], HEALTHY, '--zone a=1,4'],
    [['--stop', 'a', '--zone', 'a=1,44'], HEALTHY, 'names broker 44'],
    [['--stop', 'a', '--zone', 'a=1', '--zone', 'b=1'], HEALTHY, 'in two zones'],
    [['--stop', '1'], 'hello', 'No line was recognized'],
  ])('rejects %j', async (args, input, message) => {
    const { code, stdout, stderr } = await cli(['what-if', '-', ...args], input);
    expect([code, stdout, stderr]).toEqual([2, '', expect.stringContaining(message)]);
  });
});

test.each([['what-if', '--stop', '2'], ['restart-plan'], ['read', '--markdown']])(
  '%s says when the output was taken',
  async (command, ...options) => {
    const { stdout } = await cli([command, '-', ...options], `2025-03-06 10:00:00\n${HEALTHY}`);
    expect(stdout).toContain('As of 2025-03-06 10:00.');
  },
);

describe('restart-plan', () => {
  test('finds three batches, and only warns of a single replica', async () => {
    const [code, plan] = await json(
      ['restart-plan', '-'],
      HEALTHY + topicText('one', 1, [{ replicas: [1] }]),
    );
    expect([code, plan]).toEqual([
      0,
      {
        batches: Array<unknown>(3).fill([expect.any(Number), expect.any(Number)]),
        blocked: [],
        warnings: [expect.stringMatching(/^one-0 will be offline/)],
        caveats: [
          expect.stringContaining('covers the 3 topics'),
          expect.stringContaining('considers only partitions'),
          expect.stringContaining('does not always show a reassignment'),
        ],
      },
    ]);
  });

  test('warns that one partition of a topic goes offline, and another only rejects writes', async () => {
    const input = topicText('t', 2, [{ replicas: [1, 2] }, { replicas: [1, 2], isr: [1] }]);
    expect((await json(['restart-plan', '-'], input))[1]['warnings']).toEqual([
      expect.stringMatching(/^t-1 will be offline/),
      expect.stringMatching(/^t-0 will reject/),
    ]);
  });

  test('warns of a start that can lose records in the JSON and on stderr too', async () => {
    const input = topicText('t', 2, [{ replicas: [1, 2], isr: [1], leader: null }]);
    const { stdout, stderr } = await cli(['restart-plan', '-', '--json'], input);
    const { warnings = [], startWarnings } = JSON.parse(stdout) as Record<string, string[]>;
    expect(warnings).toEqual([
      expect.stringMatching(/^After crashes, copy the log of t-0/),
      expect.stringMatching(/^For t-0, start broker 1 before .* acknowledged records can be lost/),
      expect.stringMatching(/^Do not begin the batches/),
      expect.stringMatching(/^There is no leader for t-0/),
    ]);
    expect(startWarnings).toEqual(warnings.slice(0, 3));
    for (const warning of warnings.slice(0, 3)) expect(stderr).toContain(warning);
  });

  test('blocks all brokers for incomplete output', async () => {
    expect(await json(['restart-plan', '-'], PARTIAL)).toEqual([
      1,
      { batches: [], blocked: [1, 2, 3, 4, 5, 6], warnings: [], caveats: [] },
    ]);
  });

  test('says what to wait for, and why a broker is blocked', async () => {
    const { code, stdout } = await cli(['restart-plan', DOWN]);
    expect([code, stdout]).toEqual([
      1,
      expect.stringMatching(
        /Batch 1: brokers 1 and 4[^]*Wait until[^]*Brokers 2 and 3: The ISR of orders-0/,
      ),
    ]);
  });
});

describe.each([
  ['read', '--summary'],
  ['what-if', '--stop=1'],
  ['restart-plan', '--zone=a=1,4'],
])('%s', (command, option) => {
  const OUTPUT = topicText('t', 2, [{ replicas: [1, 2, 3, 4] }]);
  const UNKNOWN = `${OUTPUT}Sent from my phone\n`;
  const run = (text: string, ...more: string[]) => cli([command, '-', option, ...more], text);
  const YES = /^(?:Any one broker can|Safe:|4 brokers can)/m;

  test('says which topics a yes covers', async () => {
    expect((await run(OUTPUT)).stdout).toContain('covers only the topic “t”');
    const { stdout } = await run(OUTPUT + topicText('u', 2, [{ replicas: [1, 2, 3, 4] }]));
    expect(stdout).toMatch(YES);
    expect(stdout).toContain('covers the 2 topics');
  });

  test('--ignore-unknown dismisses an unknown line, and says so', async () => {
    const doubted = await run(UNKNOWN);
    expect(doubted.stdout).not.toMatch(YES);
    expect(doubted.stdout).toContain('add --ignore-unknown');
    const { code, stdout } = await run(UNKNOWN, '--ignore-unknown');
    expect(code).toBe(0);
    expect(stdout).toMatch(YES);
    expect(stdout).toMatch(/You dismissed the doubt .* See line 3/);
    expect(await run(OUTPUT, '--ignore-unknown')).toEqual(await run(OUTPUT));
  });

  test('--ignore-unknown says so once beside JSON', async () => {
    const args = [command, '-', ...(command === 'read' ? [] : [option]), '--ignore-unknown'];
    const { stderr } = await cli([...args, '--json'], UNKNOWN);
    expect(stderr.match(/You dismissed/g)).toHaveLength(1);
  });

  test.each([
    `${UNKNOWN}$ docker stop k2\n`,
    `We have a question on this one.\n${OUTPUT}$ docker stop k2\n`,
    `${UNKNOWN}[2025-03-04 10:15:05,123] INFO Something happened\n`,
    UNKNOWN.replace('Count: 1', 'Count: 2'),
  ])('--ignore-unknown dismisses no other doubt (case %#)', async (text) => {
    expect((await run(text, '--ignore-unknown')).stdout).not.toMatch(YES);
  });
});
