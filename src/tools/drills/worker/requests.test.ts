import { describe, expect, test } from 'vitest';
import { scenarioLoaders } from '#content/scenario-loaders';
import { CONTENT_VERSION } from '#documents/migrations/scenario-versions';
import { HOMEWORK_LIMITS, type Work } from '../homework/homework-format';
import { Scenarios } from '#worker/lessons/scenarios';
import { Cancelled, runAsTask } from '#worker/tasks/long-task';
import { openTab } from '#worker/testing/worlds';
import { csvByTask } from '../homework/grades';
import { BROKERS, variantOf } from '../variant';
import { gradeClass } from './grade';
import {
  challengeWork,
  drillWork,
  LESSON,
  SOLUTION,
  submissionCode,
  submissionLink,
} from './testing/submissions';

const tab = openTab({ loaders: scenarioLoaders });
const solvedDrill = drillWork('Ada');
const solvedChallenge = challengeWork(SOLUTION);

const reading = (text: string) => ({ type: 'roster', sources: [{ file: '', text }] }) as const;
const rosterIn = async (text: string) => (await tab.ask<'roster'>(reading(text))).roster;

async function graded(name: string, ...work: Work[]) {
  const code = await submissionCode(name, ...work);
  return (await tab.ask<'submission'>({ type: 'submission', code })).submission.tasks;
}

describe('a drill', () => {
  test('has one verdict for the student, the reveal and the teacher', async () => {
    const { id: drill, contentVersion, variant, inputs, diagnosis } = solvedDrill;
    const attempt = { drill, contentVersion, variant, inputs };
    await tab.ask({ type: 'drillScreen', ...attempt, inputs: [] });
    const { screen } = await tab.ask<'drillScreen'>({ type: 'drillScreen', ...attempt });
    expect(screen.transcript.map(({ input }) => input)).toEqual(inputs);
    const { verdict } = await tab.ask<'drillVerdict'>({
      type: 'drillVerdict',
      ...attempt,
      diagnosis,
    });
    expect(verdict.shortfalls).toEqual([]);
    expect(await graded(' ADA', solvedDrill)).toMatchObject([{ solved: 'yes', moves: inputs }]);

    await tab.ask({ type: 'openDrillRun', ...attempt, diagnosis });
    const frameAt = async (elapsedMs: number) =>
      (await tab.ask<'frameAtTime'>({ type: 'frameAtTime', elapsedMs })).frame;
    expect(await frameAt(verdict.faultAtMs)).toBeLessThan(await frameAt(screen.nowMs));
  });

  test('is not solved by the right diagnosis alone', async () => {
    const [task] = await graded('Ada', { ...solvedDrill, inputs: [] });
    expect(task).toMatchObject({ solved: 'no', shortfalls: ['unhealthy'] });
  });

  test('is graded in the terminal of its version', async () => {
    const inputs = BROKERS.map(
      (id) =>
        `kafka-configs.sh --alter --broker ${id} --add-config leader.replication.throttled.rate=50000000,follower.replication.throttled.rate=50000000`,
    );
    const diagnosis = {
      fault: 'throttle',
      brokers: [variantOf('a-long-wait', 'Ada').roles.d],
    } as const;
    const work = { ...solvedDrill, id: 'a-long-wait', inputs, diagnosis };
    const tasks = await graded(
      'Ada',
      ...[1, 2, 3].map((contentVersion) => ({ ...work, contentVersion })),
    );
    expect(tasks.map(({ solved }) => solved)).toEqual(['no', 'yes', 'yes']);
  });

  test('is not replayed if it is unfinished, unknown or the variant of another name', async () => {
    const tasks = await graded(
      'Ada',
      { ...solvedDrill, diagnosis: null },
      { ...solvedDrill, id: 'no-such-drill' },
      drillWork('Bo'),
    );
    expect(tasks.map(({ solved }) => solved)).toEqual(['no', 'damaged', 'wrong-name']);
  });
});

describe('a challenge', () => {
  test('is judged by what its moves do', async () => {
    const tasks = await graded(
      'Ada',
      challengeWork([{ type: 'win' }]),
      { ...solvedChallenge, id: 'no-such-lesson' },
      challengeWork([]),
      challengeWork(SOLUTION.slice(0, 2)),
      solvedChallenge,
    );
    expect(tasks.map(({ solved }) => solved)).toEqual(['damaged', 'damaged', 'no', 'no', 'yes']);
  });

  test.each([
    [2, ['no', 'no', 'yes']],
    [3, ['yes', 'yes', 'yes']],
  ])(
    'of version %i judges a write ahead of the election in lesson 7',
    async (contentVersion, grades) => {
      const moves = [
        ...[1, 3, 'controller'].map((peer) => ({ type: 'disconnect', node: 2, peer })),
        { type: 'produce', acks: 'all', values: ['x'] },
      ];
      const settle = { type: 'runUntil', until: { kind: 'settled' } };
      const clocks = [
        { type: 'advanceClock', ms: 60_000 },
        { ...settle, limitMs: 120_000 },
        { ...settle, limitMs: 150_000 },
      ];
      const tasks = await graded(
        'Ada',
        ...clocks.map((clock) => ({
          ...challengeWork([...moves, clock], contentVersion),
          id: 'deposed-leader-is-fenced',
        })),
      );
      expect(tasks.map(({ solved }) => solved)).toEqual(grades);
    },
  );

  test.each([2, 3])('is replayed and handed in again in version %i', async (contentVersion) => {
    const { run } = await tab.ask<'openChallengeRun'>({
      type: 'openChallengeRun',
      id: LESSON,
      contentVersion,
      moves: SOLUTION,
    });
    expect(run.config).toMatchObject({ kafka: { orderedConnections: contentVersion === 3 } });
    expect(run.conclusion?.solvedAt).toEqual(expect.any(Number));
    expect(await tab.ask({ type: 'challengeMoves' })).toMatchObject({
      contentVersion,
      moves: SOLUTION,
    });
  });

  test('hands in the moves after its start, and none of the lesson’s own', async () => {
    const moves = async () => (await tab.ask<'challengeMoves'>({ type: 'challengeMoves' })).moves;
    const open = () => tab.ask<'openScenario'>({ type: 'openScenario', scenarioId: LESSON, at: 0 });
    await open();
    await tab.ask({ type: 'perform', after: 0, command: { type: 'crash', node: 3 } });
    expect(await moves()).toEqual([]);

    let after = (await open()).run.conclusion?.startsAt ?? 0;
    expect(await moves()).toEqual([]);
    for (const command of SOLUTION)
      after = (await tab.ask<'perform'>({ type: 'perform', after, command })).run.frames - 1;
    expect(await moves()).toEqual(SOLUTION);

    const { run } = await tab.ask<'openChallengeRun'>({
      type: 'openChallengeRun',
      id: LESSON,
      contentVersion: CONTENT_VERSION,
      moves: SOLUTION,
    });
    expect(run.frames).toBe(after + 1);
  });

  test('is not called damaged if its lesson cannot be loaded', async () => {
    const offline = openTab({ loaders: new Map([[LESSON, () => Promise.reject(new Error())]]) });
    const text = await submissionLink('Ada', solvedChallenge);
    expect(await offline.fail({ type: 'grades', roster: await rosterIn(text) })).toMatchObject({
      kind: 'not-found',
    });
  });
});

describe('a class', () => {
  test('is graded past bad links, and against the names in its table', async () => {
    const link = await submissionLink('Ada', solvedChallenge);
    const rows = [`Cy,${link.slice(0, -20)}`, `Di,${link.replace('z1.', 'z1.A')}`, `Bo,${link}`];
    const text = ['name,link', ...rows, `ada,${link}`].join('\n');
    const roster = await rosterIn(text);
    const { results } = await tab.ask<'grades'>({ type: 'grades', roster });
    expect(csvByTask(roster, results).trim().split('\n').slice(1)).toEqual([
      'Cy,,damaged,,,0',
      'Di,,damaged,,,0',
      `Bo,${LESSON},wrong-name,1,0,1`,
      `ada,${LESSON},yes,1,0,1`,
    ]);
  });

  test('does not replay a link whose results are known', async () => {
    const code = await submissionCode('Ada', solvedChallenge);
    const [roster, known] = [await rosterIn(`#/submission/${code}`), new Map([[code, []]])];
    expect((await tab.ask<'grades'>({ type: 'grades', roster, known })).results).toEqual(known);
  });

  test('shows its progress, and can be cancelled, between the tasks of one link', async () => {
    const roster = await rosterIn(await submissionLink('Ada', solvedChallenge, solvedChallenge));
    const controller = new AbortController();
    const shares: (number | null)[] = [];
    const progress = ({ share }: { share: number | null }) => {
      if (shares.push(share) === 2) controller.abort();
      return Promise.resolve();
    };
    const grading = runAsTask(
      { caller: { signal: controller.signal, progress }, intervalMs: 0 },
      () => gradeClass(new Scenarios(scenarioLoaders), roster),
    );
    await expect(grading).rejects.toBeInstanceOf(Cancelled);
    expect(shares).toEqual([0, 0.5]);
  });

  test('is rejected without links or with too many', async () => {
    const tooMany = '#/submission/z1\n'.repeat(HOMEWORK_LIMITS.submissions + 1);
    expect((await tab.fail({ type: 'grades', roster: await rosterIn('Hello') })).reason).toContain(
      'no submission',
    );
    expect((await tab.fail(reading(tooMany))).reason).toContain('at most');
    expect(await tab.fail({ type: 'submission', code: 'z1.abc' })).toMatchObject({ field: 'link' });
  });
});
