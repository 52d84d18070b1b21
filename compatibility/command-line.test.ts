import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { cli } from '#cli/testing/terminal';
import { defined } from '#core/testing/defined';
import { simulate, type RunFile, type SimulatedEvent } from '#simulate/index';
import { sampled } from '#testing/sweep';
import { expectCsv, schemaOf, type Shape } from './output';
import {
  distinct,
  RELEASE_0_3,
  RELEASE_0_4,
  RELEASE_0_5,
  RELEASES_SINCE_0_2,
  RELEASES_WITH_INCIDENT,
  type Release,
} from './release';

interface Printed {
  readonly frames: number;
  readonly end: object;
  /** A hash of the frames' times and types, recorded since 0.4.0. */
  readonly events?: string;
}

const printedBy = (release: Release) =>
  release.json('cli.json') as {
    files: readonly { file: string; runs: readonly Printed[] }[];
    links: readonly { file: string; runs: readonly Printed[] }[];
    scenarios: readonly ({ id: string } & Printed)[];
    read: { file: string; output: object };
    check: { options: readonly string[]; output: { rows: readonly Record<string, unknown>[] } };
  };

const { shapes, library } = RELEASE_0_4.json('cli.json') as {
  shapes: Record<string, Shape>;
  library: { input: RunFile; output: object };
};

function expectShape(name: string, values: readonly unknown[]): void {
  const { issues = [] } = v.safeParse(v.array(schemaOf(defined(shapes[name]))), values);
  expect(issues.map((issue) => [v.getDotPath(issue), issue.message])).toEqual([]);
}

/** Each run that `isrscope run --json` prints: its event lines, and then its end state. */
async function runsOf(name: string): Promise<readonly Printed[]> {
  const { code, stderr, lines } = await cli(['run', '--json', name]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  const runs: Printed[] = [];
  let frames: SimulatedEvent[] = [];
  for (const line of lines.map((text) => JSON.parse(text) as object)) {
    if ('frame' in line) {
      frames.push(line as SimulatedEvent);
    } else {
      expectShape('frame', frames);
      const timeline = frames.map(({ timeMs, type }) => `${timeMs} ${type}`).join(',');
      const events = createHash('sha256').update(timeline).digest('hex').slice(0, 12);
      runs.push({ frames: frames.length, end: line, events });
      frames = [];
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
});

describe.each(RELEASES_WITH_INCIDENT)('as in $commit', (release) => {
  const recorded = printedBy(release);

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
    expect(JSON.parse(stdout)).toMatchObject({ ...output, rows });
  });
});

/**
 * Since 0.4.0, a step that can lose data needs current describe output. In the released incident, the logs may be newer
 * than that output, so its first finding no longer lowers min.insync.replicas.
 */
function corrected(release: Release, args: readonly string[], output: object): object {
  if (release !== RELEASE_0_3 || args[0] !== 'read' || !args[1]?.includes('incident'))
    return output;
  const copy = structuredClone(output) as { story: { findings: { steps: { risk: string }[] }[] } };
  expect(copy.story.findings[0]?.steps.pop()).toMatchObject({ risk: 'losesData' });
  return copy;
}

/** `check` and `run` take a link as an argument, and the other commands take files. */
function argumentOf(release: Release, arg: string, command: string | undefined): string {
  if ((command === 'check' || command === 'run') && arg.endsWith('.link.txt'))
    return `https://example.org/${release.text(arg).trim()}`;
  return /\.[a-z]+$/.test(arg) ? release.path(arg) : arg;
}

describe.each([RELEASE_0_3, RELEASE_0_4, RELEASE_0_5])('as in $commit', (release) => {
  // `record` needs a browser, so e2e/compatibility.spec.ts runs it.
  const commands = release.commands().filter(({ args }) => args[0] !== 'record');

  test.each(commands.map((each) => [each.args.join(' '), each] as const))(
    'isrscope %s prints and exits',
    async (_line, recorded) => {
      const {
        args,
        exitCode,
        output,
        lastLine,
        shape,
        warnings,
        csv = recorded.columns,
      } = recorded;
      const { code, stdout, lines } = await cli(
        args.map((arg) => argumentOf(release, arg, args[0])),
      );
      expect(code).toBe(exitCode);
      for (const line of recorded.lines ?? []) expect(lines).toContain(line);
      if (csv !== undefined) expectCsv(stdout, release.text(csv));
      if (!output) return;
      const printed = JSON.parse(lastLine === true ? defined(lines.at(-1)) : stdout) as {
        warnings?: readonly string[];
      };
      expect(printed).toMatchObject(corrected(release, args, output));
      if (shape !== undefined) expectShape(shape, [printed]);
      if (warnings !== undefined) expect(printed.warnings).toHaveLength(warnings);
    },
  );
});

test('simulate() returns what it did in 11978bbb', () => {
  const result = simulate(library.input);
  expect(result).toMatchObject(library.output);
  expectShape('frame', result.events);
});
