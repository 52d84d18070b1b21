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

async function expectLessons(runOf: typeof kafkaRun, seeds: readonly number[]): Promise<void> {
  const isGoal: boolean[] = [];
  for (const seed of seeds) {
    const run = await runOf(seed);
    const lesson = await withProposedSteps(lessonFromRun(`Seed ${seed}`, run, null), run);
    const played = await replayLesson(lesson);
    await expectSteps(lesson, played, run);
    for (const { commandNumber, step } of lessonStepsOf(lesson)) {
      const frame = played.lastFrameOf(commandNumber);
      const proposed = finish(proposingChallenge(lesson, played, frame));
      if ('challenge' in proposed)
        expectSolvable(withChallenge(lesson, proposed.challenge), played, frame);
      if (/is elected|^(Elections|ISR (shrinks|expands)|No leader)/.test(step.name ?? ''))
        isGoal.push('challenge' in proposed);
    }
  }
  // A state that passes by itself is rightly rejected, but most changes of a leader or an ISR last.
  expect(isGoal.filter(Boolean).length / isGoal.length).toBeGreaterThan(0.7);
}

const SEEDS = Array.from({ length: 12 }, (_, index) => index + 1);

test('generated MiniKafka runs become lessons with solvable challenges', async () => {
  await expectLessons(miniKafkaRun, [1, 2, 3, 8]);
});

test.each([
  ['Kafka', kafkaRun],
  ['MiniKafka', miniKafkaRun],
] as const)('many generated %s runs become lessons with solvable challenges', async (_, runOf) => {
  await expectLessons(runOf, SEEDS);
});
