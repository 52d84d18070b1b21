import { describe, expect, test } from 'vitest';
import { cli } from '../src/cli/testing/terminal';
import { defined } from '../src/core/testing/defined';
import { sampled } from '../src/testing/sweep';
import { distinct, RELEASE_0_3, RELEASES_SINCE_0_2, type Release } from './release';

interface Printed {
  readonly frames: number;
  readonly end: object;
}

const printedBy = (release: Release) =>
  release.json('cli.json') as {
    files: readonly { file: string; runs: readonly Printed[] }[];
    links: readonly { file: string; runs: readonly Printed[] }[];
    scenarios: readonly ({ id: string } & Printed)[];
    read: { file: string; output: object };
    commands?: readonly {
      args: readonly string[];
      exitCode: number;
      output?: object | null;
      warnings?: number;
    }[];
    check: { options: readonly string[]; output: { rows: readonly Record<string, unknown>[] } };
  };

const EVENT_FIELDS = ['frame', 'step', 'timeMs', 'type', 'sentence', 'event'];

/** Each run that `isrscope run --json` prints: its event lines, and then its end state. */
async function runsOf(name: string): Promise<readonly Printed[]> {
  const { code, stderr, lines } = await cli(['run', '--json', name]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  const runs: Printed[] = [];
  let frames = 0;
  for (const line of lines.map((text) => JSON.parse(text) as object)) {
    if ('frame' in line) {
      expect(EVENT_FIELDS.filter((field) => !(field in line))).toEqual([]);
      frames += 1;
    } else {
      runs.push({ frames, end: line });
      frames = 0;
    }
  }
  return runs;
}

// run-hashes.test.ts replays every scenario.
test.each(
  sampled(distinct(RELEASES_SINCE_0_2.flatMap((release) => printedBy(release).scenarios)), 8),
)('run --json replays the scenario $id', async ({ id, ...run }) => {
  expect(await runsOf(id)).toMatchObject([run]);
});

test('run --json gives the reason why a command does not apply, in English', async () => {
  const file = { modelId: 'kafka', commands: [{ type: 'start', node: 1 }] };
  const { lines } = await cli(['run', '--json', '-'], JSON.stringify(file));
  expect(JSON.parse(lines.at(-2) ?? '')).toMatchObject({
    event: {
      type: 'CommandNotApplicable',
      command: 'start',
      reason: expect.stringMatching(/^broker 1 is /) as string,
      why: { rule: expect.any(String) as string, compared: [] },
    },
  });
});

describe.each(RELEASES_SINCE_0_2)('as in $commit', (release) => {
  const recorded = printedBy(release);

  test.each(recorded.files)('run --json replays the file $file', async ({ file, runs }) => {
    expect(await runsOf(release.path(file))).toMatchObject(runs);
  });

  test.each(recorded.links)('run --json replays the link in $file', async ({ file, runs }) => {
    expect(await runsOf(`https://example.org/${release.text(file).trim()}`)).toMatchObject(runs);
  });

  test('run --list names every released scenario by its released id', async () => {
    const { lines } = await cli(['run', '--list', '--json']);
    expect(lines.map((line) => JSON.parse(line) as object)).toEqual(
      expect.arrayContaining(
        release.scenarios.map(
          ({ id, modelId }) => expect.objectContaining({ id, modelId }) as object,
        ),
      ),
    );
  });

  test('read --json prints the recorded states', async () => {
    const { code, stdout } = await cli(['read', '--json', release.path(recorded.read.file)]);
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject(recorded.read.output);
  });

  test('check --json prints the recorded verdicts', async () => {
    const { options, output } = recorded.check;
    const { code, stdout } = await cli(['check', '--json', ...options]);
    expect(code).toBe(0);
    // How many runs the search needs is not promised.
    const rows = output.rows.map((row) => ({ ...row, runsTried: expect.any(Number) as number }));
    expect(JSON.parse(stdout)).toMatchObject({ rows });
  });
});

/**
 * Since 0.4.0, a step that can lose data needs current describe output. In the released incident, the logs may be newer
 * than that output, so its first finding no longer lowers min.insync.replicas.
 */
function corrected(args: readonly string[], output: object): object {
  if (args[0] !== 'read' || !args[1]?.includes('incident')) return output;
  const copy = structuredClone(output) as { story: { findings: { steps: { risk: string }[] }[] } };
  expect(copy.story.findings[0]?.steps.pop()).toMatchObject({ risk: 'losesData' });
  return copy;
}

/** `check` takes a link as an argument, and the other commands take files. */
function argumentOf(arg: string, command: string | undefined): string {
  if (command === 'check' && arg === 'check.link.txt')
    return `https://example.org/${RELEASE_0_3.link('check')}`;
  return /\.[a-z]+$/.test(arg) ? RELEASE_0_3.path(arg) : arg;
}

test.each(
  defined(printedBy(RELEASE_0_3).commands).map((each) => [each.args.join(' '), each] as const),
)(
  'isrscope %s prints and exits as in a3a0c9c4',
  async (_line, { args, exitCode, output, warnings }) => {
    const { code, stdout } = await cli(args.map((arg) => argumentOf(arg, args[0])));
    expect(code).toBe(exitCode);
    if (!output) return;
    const printed = JSON.parse(stdout) as { warnings?: readonly string[] };
    expect(printed).toMatchObject(corrected(args, output));
    if (warnings !== undefined) expect(printed.warnings).toHaveLength(warnings);
  },
);
