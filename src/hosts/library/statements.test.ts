// Every statement of every automatic text, checked against the events and the logs of seeded runs.
import { beforeAll, describe, expect, test } from 'vitest';
import { playLive } from '#sim/engine/live';
import type { TrackHandle } from '#sim/engine/track-handle';
import { loadLanguage } from '#base/i18n/load';
import { ENGLISH } from '#base/i18n/texts';
import { loadModel } from '#sim/models/load';
import { seeds } from '#testing/random-cases';
import { messOf } from '#analysis/debrief/testing/mess';
import { harmfulRun, played, RUNS } from './testing/runs';
import { STATEMENT_TYPES } from './testing/statements/check';
import { tryCorruptions } from './testing/statements/corrupt';
import { INCIDENTS } from './testing/statements/incidents';
import { reviewOf } from './testing/statements/review';
import { debriefsOf, narrationOf, outcomeTextsOf } from './testing/statements/texts';

/** The search for a debrief's causes replays a run many times, so only runs up to this length get one. */
const EXPLAINED_FRAMES_MAX = 150;

function playedLive(seed: number): TrackHandle {
  const { config, faults } = messOf(seed);
  const track = played({ modelId: 'kafka', config, commands: [] });
  const startMs = track.end.view.nowMs;
  const timed = faults.flatMap((fault) => [fault, ...fault.repair]).sort((a, b) => a.atMs - b.atMs);
  for (const { command, atMs } of [...timed, { command: null, atMs: 50_000 }]) {
    playLive(track, { nowMs: startMs + atMs, frames: Infinity });
    if (command !== null) track.perform(command);
  }
  return track;
}

const GENERATORS: Record<string, (seed: number) => TrackHandle | Promise<TrackHandle>> = {
  ...Object.fromEntries(
    Object.entries(RUNS).map(([name, runOf]) => [
      name,
      async (seed: number) => played(await runOf(seed)),
    ]),
  ),
  'harm and old versions': harmfulRun,
  'live play': playedLive,
};

interface Case {
  readonly name: string;
  readonly play: () => TrackHandle | Promise<TrackHandle>;
  readonly isIncident?: true;
}

const CASES: readonly Case[] = [
  ...Object.entries(INCIDENTS).map(([name, runOf]): Case => ({
    name,
    play: () => played(runOf()),
    isIncident: true,
  })),
  ...Object.entries(GENERATORS).flatMap(([name, play]) =>
    seeds(1).map((seed) => ({ name: `${name}, seed ${seed}`, play: () => play(seed) })),
  ),
];

let chinese = ENGLISH;
beforeAll(async () => {
  chinese = await loadLanguage('zh');
});

const reviewed = new Map<Case, { problems: readonly string[]; types: ReadonlySet<string> }>();
const rejected = new Map<string, boolean>();

/** Plays and checks a run once, for all tests that ask about it. */
async function review(one: Case) {
  const known = reviewed.get(one);
  if (known !== undefined) return known;
  const run = await one.play();
  const isExplained = one.isIncident === true || run.frameCount <= EXPLAINED_FRAMES_MAX;
  const debriefs = isExplained
    ? debriefsOf(await loadModel(run.modelId), run)
    : outcomeTextsOf(run);
  const texts = [...narrationOf(run), ...debriefs];
  const { evidence, problems } = reviewOf(run, texts, chinese);
  if (one.isIncident === true) tryCorruptions(evidence, texts, rejected);
  const types = new Set(texts.flatMap(({ statements }) => statements.map(({ type }) => type)));
  reviewed.set(one, { problems, types });
  return { problems, types };
}

describe('every text is true and well formed, and every result is told', () => {
  test.each(CASES)('$name', async (one) => {
    const { problems } = await review(one);
    expect(problems.slice(0, 5)).toEqual([]);
  });
});

// A new move in the walks changes what every seed plays, so the seeded runs do not count.
test('the incidents have every type of statement', async () => {
  const seen = new Set<string>();
  for (const one of CASES.filter(({ isIncident }) => isIncident))
    for (const type of (await review(one)).types) seen.add(type);
  expect(STATEMENT_TYPES.filter((type) => !seen.has(type))).toEqual([]);
});

test('a statement with another broker, count, record or frame is rejected', async () => {
  for (const one of CASES) await review(one);
  expect(rejected.size).toBeGreaterThan(2 * STATEMENT_TYPES.length);
  expect([...rejected].flatMap(([field, isRejected]) => (isRejected ? [] : field))).toEqual([]);
});
