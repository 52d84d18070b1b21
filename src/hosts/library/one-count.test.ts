// Every text that says what became of records is compared with what the logs show.
import { range } from 'd3';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NINE_DAYS } from '#content/essay/bad-days';
import { CHOICES, DECISIONS, designOf, isRejected } from '#content/essay/design';
import { SHOWN_IN_WORKBENCH } from '#content/essay/figures';
import { outcomeText } from '#content/essay/outcome';
import { defined } from '#sim/core/testing/defined';
import { finish } from '#sim/engine/finish';
import { finalScoreboard } from '#sim/engine/partitions/totals';
import type { TrackHandle } from '#sim/engine/track-handle';
import { faultsFor, WHAT_IF_FAULTS } from '#documents/lessons/what-if';
import { anyPlainCluster } from '#sim/models/kafka/testing/walk-clusters';
import { harmfulWalk } from '#sim/models/kafka/testing/walk-losses';
import { caseCount, SEED, seeds } from '#testing/random-cases';
import { compareRuns } from '#analysis/compare/compare-runs';
import { namesByTitle } from '#analysis/compare/run-names';
import { DebriefCase } from '#analysis/debrief/debrief-case';
import { headlineOfOutcome } from '#analysis/debrief/headline';
import { outcomesOf } from '#analysis/debrief/outcomes';
import { replayTrial } from '#worker/essay/replay';
import { storyOf } from '#worker/essay/story';
import { answerOf } from '#analysis/what-if/answer';
import { playOut } from '#analysis/what-if/play-out';
import { summaryOf } from './summary';
import { fatesFromLogs } from './testing/from-logs';
import { harmfulRun, played as trackOf } from './testing/runs';

const WORDS = {
  lost: { summary: /(was|were|then) lost/, headline: /and then lost/ },
  duplicated: { summary: /(was|were) duplicated/, headline: /more than once/ },
  reordered: { summary: /(was|were) reordered/, headline: /out of order/ },
};
const KINDS = ['lost', 'duplicated', 'reordered'] as const;

const namesIn = (text: string) => [...text.matchAll(/“(.*?)”/g)].map(([, name]) => name);
const countIn = (headline: string) => Number(/^(\d+) records/.exec(headline)?.[1] ?? 1);

/** The line has the number of these records, and names all of them or else one. */
function expectLine(sentences: readonly string[], words: RegExp, records: readonly unknown[]) {
  const lines = sentences.filter((sentence) => /^\d/.test(sentence) && words.test(sentence));
  expect(lines.map((line) => parseInt(line))).toEqual(records.length === 0 ? [] : [records.length]);
  const names = lines.flatMap(namesIn);
  expect(records).toEqual(expect.arrayContaining(names));
  expect(new Set(names).size).toBe(records.length > 10 ? 1 : records.length);
}

function expectOneCount(track: TrackHandle): void {
  const fates = fatesFromLogs(track);
  const { sentences, isAllClear } = summaryOf(track);
  const upTo = track.frameCount - 1;
  for (const kind of KINDS) {
    const records = fates[kind];
    expect(finalScoreboard(track)[kind], kind).toBe(records.length);
    expectLine(sentences, WORDS[kind].summary, records);
    if (records.length > 0) expect(isAllClear).toBe(false);

    const headlines = outcomesOf(track)
      .filter((outcome) => outcome.kind === kind)
      .map((outcome) => headlineOfOutcome(track, outcome));
    for (const headline of headlines) expect(headline).toMatch(WORDS[kind].headline);
    expect(headlines.reduce((sum, one) => sum + countIn(one), 0)).toBe(records.length);
    expect(records).toEqual(expect.arrayContaining(headlines.flatMap(namesIn)));
    const onPage = new DebriefCase(track, { of: { kind }, upTo, partition: null }).debrief();
    expect(headlines.some((one) => onPage?.headline.endsWith(one))).toBe(records.length > 0);

    const calledAcknowledged = [...sentences, ...headlines].filter((text) =>
      /acknowledged (and then|records? \w+) lost/.test(text),
    );
    expect(fates.acknowledged).toEqual(expect.arrayContaining(calledAcknowledged.flatMap(namesIn)));
  }
  expectLine(sentences, /from every broker/, fates.vanished);
}

const WALKS = seeds(4);

test.each(WALKS)('the scoreboard, the summary and the debriefs of walk %i', async (seed) => {
  expectOneCount(await harmfulRun(seed));
});

test('they also agree on every fate, with wiped disks and in old versions', async () => {
  const missing = new Set([
    ...[/acknowledged records? \w+ lost/, /then lost/, /duplicated:/, /reordered:/, /every broker/],
    ...[/^wiped new.* lost:/s, /^wiped old.* lost:/s],
  ]);
  // The first seeds have them all, until a change to the walks makes this search go on.
  for (const seed of [1, 2, 4, 9, 16, ...range(1, 601)]) {
    if (missing.size === 0) break;
    const track = await harmfulRun(seed);
    const isWiped = track.commands.some(({ type }) => type === 'loseLog');
    const isOld = 'kafka' in track.config && !track.config.kafka.behaviour.strictMinIsr;
    const text = [isWiped ? 'wiped' : '', isOld ? 'old' : 'new', ...summaryOf(track).sentences];
    const met = [...missing].filter((words) => words.test(text.join(' ')));
    if (met.length > 0 && !WALKS.includes(seed)) expectOneCount(track);
    for (const words of met) missing.delete(words);
  }
  expect([...missing]).toEqual([]);
});

test.each(seeds(3))('a what-if at the end of walk %i', async (seed) => {
  const track = trackOf({ modelId: 'kafka', ...(await harmfulWalk(seed, anyPlainCluster)) });
  const { view } = track.end;
  const faults = view.brokers.flatMap(({ brokerId }) => {
    const offered = faultsFor(brokerId, view, track.partitionNames.length > 0);
    return WHAT_IF_FAULTS.map((fault) => offered[fault] ?? []).filter(({ length }) => length > 0);
  });
  const copy = () => track.upTo(track.commands.length);
  const played = finish(playOut(copy(), faults[seed % faults.length] ?? []));
  const without = finish(playOut(copy(), [])).track;
  const { notes } = answerOf({
    ...played,
    comparison: compareRuns([without, played.track]),
    names: () => namesByTitle(['without', 'with']),
    hidesComparison: false,
    caveats: () => [],
  });
  const [before, after, otherwise] = [track, played.track, without].map(fatesFromLogs);
  if (!before || !after || !otherwise) throw new Error('a run has no fates');
  const said = notes.map((note) => note.replaceAll(/[\u2066-\u2069]/g, ''));
  const kinds = ['lost', 'vanished', 'duplicated', 'reordered'] as const;
  const differing = kinds.filter((kind) => after[kind].length !== otherwise[kind].length);
  for (const kind of kinds) {
    const words = kind === 'vanished' ? 'left on no broker' : kind;
    const pattern = new RegExp(`(\\d+) [a-z ]+ ${words} in “(with|without)”, against (\\d+)`);
    const at = said.findIndex((note) => pattern.test(note));
    const [, more, run, less] = pattern.exec(said[at] ?? '') ?? [];
    const counts = (run === 'with' ? [more, less] : [less, more]).map(Number);
    if (differing.includes(kind))
      expect(counts).toEqual([after[kind].length, otherwise[kind].length]);
    else expect(at).toBe(-1);
    if (kind === differing[0]) expect(at).toBe(0);
  }
  if (said.some((note) => note.startsWith('No new write was lost')))
    expect([...before.lost, ...before.vanished]).toEqual(
      expect.arrayContaining([...after.lost, ...after.vanished]),
    );
});

const anyTrial = fc.record({
  design: fc
    .tuple(...DECISIONS.map((name) => fc.constantFrom<string>(...CHOICES[name])))
    .map((values) => defined(designOf(values)))
    .filter((design) => !isRejected(design)),
  day: fc.constantFrom(...NINE_DAYS),
});

test.each(await fc.sample(fc.noBias(anyTrial), { seed: SEED, numRuns: caseCount(6) }))(
  'the essay’s verdict on design %# and $day',
  async (trial) => {
    const { lost, duplicated } = fatesFromLogs(await replayTrial(trial));
    const { outcome, result } = await storyOf(trial, SHOWN_IN_WORKBENCH);
    const verdict = outcomeText(outcome);
    expect(Number(/(\d+) orders lost/.exec(verdict)?.[1] ?? verdict.includes('Order lost'))).toBe(
      lost.length,
    );
    expect(result.includes('twice')).toBe(lost.length === 0 && duplicated.length > 0);
    if (lost.length > 0)
      expect(namesIn(result.replace('“saved”', '')).toSorted()).toEqual(lost.toSorted());
    if (verdict.startsWith('✓')) expect([...lost, ...duplicated]).toEqual([]);
  },
);
