import { describe, expect, it } from 'vitest';
import { main } from '#hosts/cli/oracle';
import { listRecordings, recordingsFolder } from '#hosts/cli/recordings';
import { parseClientRecording } from './recording';
import { replayClientRun } from './replay';

const files = listRecordings(recordingsFolder('kafka-clients'), '.json');
const textOf = (run: string) => files.find(({ name }) => name === `${run}.json`)?.read() ?? '';

/** Replays a recording after changing it. */
function replay(run: string, change: (recording: ReturnType<typeof JSON.parse>) => void) {
  const recording: unknown = JSON.parse(textOf(run));
  change(recording);
  return replayClientRun(parseClientRecording(JSON.stringify(recording)));
}

describe('the recordings of Kafka’s clients', () => {
  it('are found', () => {
    expect(files).not.toEqual([]);
  });

  it.each(files)('$name replays without a difference', ({ read }) => {
    expect(replayClientRun(parseClientRecording(read()))).toBeNull();
  });

  it.each(files)('$name replays with ordered connections too', ({ read }) => {
    expect(replayClientRun(parseClientRecording(read()), { orderedConnections: true })).toBeNull();
  });

  it('are counted by the command line, which fails unless all are equal', () => {
    const lines: string[] = [];
    const code = main(['kafka-clients'], (line) => lines.push(line));
    expect(lines.at(-1)).toBe('13 runs, 13 equal');
    expect(code).toBe(0);
  });
});

describe('the oracle', () => {
  it.each<[string, Parameters<typeof replay>[1]]>([
    ['steps.0.result.idempotent', (run) => (run.steps[0].result.idempotent = true)],
    ['callbacks.b0.offset', (run) => (run.callbacks.b0.offset = 2)],
    ['callbacks.c0', (run) => delete run.callbacks.c0],
    ['retries.p.1', (run) => run.retries.pop()],
    ['partitionStates.1.leader', (run) => (run.partitionStates[1].leader = 3)],
    ['final.nodes.2.records.3.2', (run) => (run.final.nodes[2].records[3][2] = 'b0')],
  ])('reports a difference in %s', (field, change) => {
    expect(replay('leader-crash-retries', change)?.field).toBe(field);
  });

  it('ignores times and the texts of exceptions', () => {
    const difference = replay('retries-zero', (run) => {
      Object.assign(run.callbacks.x0, { t: 1, message: 'another text' });
      run.brokerStates = [];
    });
    expect(difference).toBeNull();
  });

  it('names a step that it does not know', () => {
    expect(() => replay('retries-zero', (run) => (run.steps[0].do = 'explode'))).toThrow(
      'steps.0: the step “explode” is not supported',
    );
  });
});

describe('tolerances', () => {
  /** Resumes the follower after `ms`, which decides how often the request times out. */
  const pausedFor = (ms: number, max: number) => (run: ReturnType<typeof JSON.parse>) => {
    run.steps[8].ms = ms;
    for (const step of run.steps.slice(9)) step.t += ms - 8_000;
    for (const tolerance of run.timingDependent) tolerance.max = max;
  };

  it('accept fewer or more copies within the range, and shift the offsets', () => {
    expect(replay('timeout-duplicates', pausedFor(5_000, 3))).toBeNull();
    expect(replay('timeout-duplicates', pausedFor(11_000, 4))).toBeNull();
  });

  it('reject a number of copies outside the range', () => {
    expect(replay('timeout-duplicates', pausedFor(11_000, 3))).toEqual({
      field: 'copies of b0',
      expected: '2 to 3',
      got: 4,
    });
  });

  it('shift only the fields that they name', () => {
    const difference = replay('timeout-duplicates', (run) => {
      pausedFor(5_000, 3)(run);
      run.timingDependent[0].affects.splice(1, 1);
    });
    expect(difference?.field).toBe('callbacks.c0.offset');
  });

  it('reject too many retries, and retries of another error', () => {
    expect(replay('timeout-idempotent', pausedFor(11_000, 2))?.field).toBe(
      'number of retries of p',
    );
    const difference = replay('timeout-idempotent', (run) => {
      run.retries[1].error = 'NETWORK_EXCEPTION';
    });
    expect(difference?.field).toBe('retries.p.1');
  });

  it('accept only the listed numberings', () => {
    const numbered = (...oneOf: number[][]) =>
      replay('not-enough-replicas', (run) => {
        for (const node of [1, 2]) run.final.nodes[node].records[4] = [4, 0, 'c0', 0, 2];
        run.timingDependent.push({ what: 'numbering', value: 'c0', oneOf });
      });
    expect(numbered([0, 2], [1, 0])).toBeNull();
    expect(numbered([0, 2])?.field).toBe('numbering of c0');
  });
});
