import { expect, test } from 'vitest';
import { isWait, type Command } from '#sim/core/command';
import { defined } from '#sim/core/testing/defined';
import { finish } from '#sim/engine/finish';
import { timeOf } from '#sim/engine/frame-at-time';
import { IMPORTANCE } from '#sim/engine/importance';
import { stepsIn } from '#sim/engine/story/step';
import { textOfStep } from '#sim/engine/story/step-text';
import type { TrackHandle } from '#sim/engine/track-handle';
import { writeLesson } from '#documents/files/lesson-format';
import { readAs } from '#documents/files/read-file';
import { firstSentence } from '#base/i18n/words';
import { lessonStepsOf, commandNumberOfLabel } from '#documents/lessons/check';
import { problemsOf } from '#documents/lessons/problems';
import { withChallenge } from '#documents/lessons/ending';
import { holdsAfter } from '#documents/lessons/goal';
import { PROPOSED_STEPS_MAX } from '#documents/lessons/lesson-limits';
import type { Scenario } from '#documents/lessons/scenario';
import { GUEST_PREFIX } from '#documents/lessons/user-lesson';
import { commandSentence, modelOf } from '#sim/models/index';
import { chance } from '#sim/models/kafka/chance';
import { openTrack } from '#sim/models/load';
import { commandsWith, messOf } from '#analysis/debrief/testing/mess';
import { durationsResponse } from '#analysis/frames/queries';
import { scriptOf } from '#analysis/frames/subject/script';
import { afterActions } from '#analysis/scenarios/attempt';
import { conclusionOf } from '#analysis/scenarios/conclusion';
import { labelOf } from '#analysis/scenarios/milestone-label';
import { verdictOf } from '#analysis/scenarios/verdict';
import { busyKafka } from '#sim/models/kafka/testing/busy';
import { crash, start, wait } from '#sim/models/kafka/testing/commands';
import { seeds } from '#testing/random-cases';
import { lessonFromRun } from './from-run';
import { proposingChallenge } from '../editor/propose-challenge';
import { withProposedSteps } from './propose-steps';
import { replayLesson } from './replay-lesson';
import { replayOf } from './review';

/** Even seeds are played live, and every third has several partitions. */
async function kafkaRun(seed: number): Promise<TrackHandle> {
  const { config, faults } = messOf(seed);
  const track = await openTrack('kafka', config);
  for (const command of commandsWith(faults, 60_000)) {
    const isLive = command.type === 'advanceClock' && seed % 2 === 0;
    track.perform(isLive ? { ...command, live: true } : command);
  }
  return track;
}

const MINI_COMMANDS: readonly Command[] = [
  { type: 'produce', acks: '1', values: ['a'] },
  { type: 'fetchFollowers' },
  { type: 'refreshIsr' },
  { type: 'removeFromIsr', broker: 2 },
  { type: 'promote', broker: 2 },
  { type: 'rejoin', broker: 1 },
  { type: 'advanceClock', ms: 11_000 },
  { type: 'advanceClock', ms: 5_000, live: true },
];

async function miniKafkaRun(seed: number): Promise<TrackHandle> {
  const track = await openTrack('minikafka', modelOf('minikafka').defaultConfig);
  for (let draw = 0; draw < 10; draw += 1)
    track.perform(defined(MINI_COMMANDS[Math.floor(chance(seed, draw) * MINI_COMMANDS.length)]));
  return track;
}

function eventsOf({ rows }: TrackHandle, least: number): readonly string[] {
  return rows.importances.flatMap((importance, at) =>
    importance >= least ? `${rows.nowMs[at]} ${rows.kinds[at]}` : [],
  );
}

function actionsIn(commands: readonly Command[]): readonly Command[] {
  return commands.filter((command) => !isWait(command));
}

async function expectSteps(lesson: Scenario, played: TrackHandle, run: TrackHandle) {
  const steps = lessonStepsOf(lesson).slice(1);
  expect(steps.length).toBeLessThanOrEqual(PROPOSED_STEPS_MAX);
  expect(steps.at(-1)?.commandNumber).toBe(lesson.steps.length);
  expect(eventsOf(played, IMPORTANCE.fault)).toEqual(eventsOf(run, IMPORTANCE.fault));
  const rest = (lesson.afterEnd ?? []).map((command) => ({ command }));
  const restored = await replayLesson({ ...lesson, steps: [...lesson.steps, ...rest] });
  expect(eventsOf(restored, IMPORTANCE.request)).toEqual(eventsOf(run, IMPORTANCE.request));
  const script = scriptOf({ ...lesson, id: `${GUEST_PREFIX}1` }, played, lesson.steps.length);
  let from = 1;
  for (const { commandNumber, step } of steps) {
    const last = played.lastFrameOf(commandNumber);
    const recent = stepsIn(played.story, from - 1, last).filter(
      ({ to }) => timeOf(played, to) >= timeOf(played, last) - 1_000,
    );
    // The user's last action has a step even if nothing came of it.
    if (recent.length === 0) {
      // The lesson splits the run's waits, so its commands have other numbers than the run's.
      const upToStep = played.commands.slice(0, commandNumber);
      expect(actionsIn(upToStep)).toEqual(actionsIn(run.commands));
      expect(isWait(upToStep.at(-1))).toBe(false);
    } else
      expect(recent.map((each) => firstSentence(textOfStep(played, each).text))).toContain(
        firstSentence(step.text),
      );
    if (last - from < 1_000) {
      const { durations } = durationsResponse(played, { from, to: last + 1 }, script);
      expect(durations.reduce((sum, ms) => sum + ms, 0)).toBeLessThanOrEqual(10_000);
    }
    from = last + 1;
  }
}

/** Plays the challenge from the lesson's file, as a learner who follows its hint. */
function expectSolvable(written: Scenario, played: TrackHandle, goalFrame: number): void {
  const lesson = readAs('lesson', { text: writeLesson(written), name: null });
  const { from, goal, solution, hint } = defined(lesson.conclusion?.challenge);
  expect(problemsOf(lesson, replayOf(played))).toEqual([]);
  expect(goal.map(labelOf).join()).toMatch(/leader|high watermark/);
  expect(goal.map(labelOf).join()).not.toContain('describes');
  let attempt = played.upTo(defined(commandNumberOfLabel(lesson)(defined(from))));
  expect(holdsAfter(defined(goal[0]), played.frame(goalFrame))).toBe(true);
  expect(holdsAfter(defined(goal[0]), played.frame(attempt.frameCount - 1))).toBe(false);
  for (const [index, move] of defined(solution).entries()) {
    expect(hint).toContain(commandSentence(move));
    expect(verdictOf(lesson, attempt)?.move).toBe(index === 0 ? 'neutral' : 'right');
    attempt = afterActions(lesson, attempt, move);
  }
  expect(conclusionOf(lesson, attempt)?.solvedAt).toEqual(expect.any(Number));
}

async function checkedLessonOf(run: TrackHandle) {
  const lesson = await withProposedSteps(lessonFromRun('Generated', run, null), run);
  const played = await replayLesson(lesson);
  await expectSteps(lesson, played, run);
  /** Whether a challenge is proposed for the end of this command. If one is, it must be solvable. */
  function isGoal(commandNumber: number): boolean {
    const frame = played.lastFrameOf(commandNumber);
    const proposed = finish(proposingChallenge(lesson, played, frame));
    if ('challenge' in proposed)
      expectSolvable(withChallenge(lesson, proposed.challenge), played, frame);
    return 'challenge' in proposed;
  }
  return { steps: lessonStepsOf(lesson), isGoal };
}

// The search for a challenge takes about a second in Kafka, so each run draws one step.
test.each(seeds(2))(
  'Kafka run %i becomes a lesson, and a step’s challenge is solvable',
  async (seed) => {
    const { steps, isGoal } = await checkedLessonOf(await kafkaRun(seed));
    isGoal(defined(steps[1 + Math.floor(chance(seed, 0) * (steps.length - 1))]).commandNumber);
  },
);

test.each(seeds(8))('MiniKafka run %i becomes a lesson with solvable challenges', async (seed) => {
  const { steps, isGoal } = await checkedLessonOf(await miniKafkaRun(seed));
  for (const { commandNumber } of steps) isGoal(commandNumber);
});

/** The leader crashes, and rejoins the ISR after the election. */
async function failover(): Promise<TrackHandle> {
  const track = await openTrack('kafka', busyKafka(2_000));
  for (const command of [wait(3_000), crash(1), wait(15_000), start(1), wait(10_000)])
    track.perform(command);
  return track;
}

// A state that passes by itself is rightly rejected, but most changes of a leader or an ISR last.
test.each([
  ['Kafka', async () => [await failover()]],
  ['MiniKafka', () => Promise.all([1, 2, 3, 8].map(miniKafkaRun))],
] as const)('in %s, most changes of a leader or an ISR can be a goal', async (_, runsOf) => {
  const goals: boolean[] = [];
  for (const run of await runsOf()) {
    const { steps, isGoal } = await checkedLessonOf(run);
    for (const { commandNumber, step } of steps)
      if (/is elected|^(Elections|ISR (shrinks|expands)|No leader)/.test(step.name ?? ''))
        goals.push(isGoal(commandNumber));
  }
  expect(goals.filter(Boolean).length / goals.length).toBeGreaterThan(0.7);
});
