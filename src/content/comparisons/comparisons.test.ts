import { describe, expect, it } from 'vitest';
import { listRecordings, recordingsFolder } from '#hosts/cli/recordings';
import type { KafkaBehaviour } from '#sim/models/kafka/config-schema';
import {
  releaseThatChanged,
  rulesOf,
  GENERATIONS,
  type Generation,
} from '#sim/models/kafka/versions';
import { kafka } from '#sim/models/kafka/model';
import { alignByTime } from '#sim/engine/comparison/axis';
import { findingDifferences } from '#sim/engine/comparison/differences';
import type { Frame } from '#sim/engine/frame';
import { openTrackOf } from '#sim/engine/track-handle';
import { configOfSide, timed, type Comparison, type Side } from '#documents/lessons/comparison';
import { comparisons, ruleComparisons } from './index';
import { factsOf } from '#documents/lessons/facts';
import { probeCommand } from '#documents/lessons/probe';
import { scenarios } from '../catalogue';
import { finish } from '#sim/engine/finish';

/** A comparison's commands under a behaviour, and the invariants that broke. */
function run(comparison: Comparison, side: Pick<Side, 'behaviour'>) {
  const track = openTrackOf(kafka, configOfSide(comparison, side));
  for (const command of comparison.commands) track.perform(command);
  const frames = track.frames({ from: 0, to: track.frameCount });
  return { track, frames, broken: track.breaks.map(({ invariant }) => invariant) };
}

/** What is expected of a side and is not so after the last command. */
function wrong({ expect: expected }: Side, frames: readonly Frame[]) {
  const last = frames.at(-1)?.commandNumber;
  const ofCommand = frames.filter(({ commandNumber }) => commandNumber === last);
  return factsOf(expected, ofCommand, Number).filter(
    (fact) => JSON.stringify(fact.expected) !== JSON.stringify(fact.got),
  );
}

function comparison(id: string): Comparison {
  const found = comparisons.find((one) => one.id === id);
  if (found === undefined) throw new Error(`there is no comparison ${id}`);
  return found;
}

/** Generations in which a comparison's commands end as a side says. */
function generationsLike(id: string, side: 'before' | 'after'): readonly Generation[] {
  const one = comparison(id);
  return GENERATIONS.filter((name) => {
    const { frames } = run(one, { behaviour: rulesOf(name) });
    return wrong(one[side], frames).length === 0;
  });
}

describe.each(comparisons.map((one) => [one.id, one] as const))('comparison %s', (_id, one) => {
  const before = run(one, one.before);
  const after = run(one, one.after);
  const tracks = [before.track, after.track] as const;
  const { stops } = finish(findingDifferences(tracks, alignByTime(tracks)));

  it('ends on both sides as it says', () => {
    expect(wrong(one.before, before.frames)).toEqual([]);
    expect(wrong(one.after, after.frames)).toEqual([]);
  });

  it('diverges, unless it says that no version is different', () => {
    if (one.since === null) expect(stops).toEqual([]);
    else expect(stops[0]?.at).toBeGreaterThan(0);
  });

  it('names the changes to Kafka, unless no version is different', () => {
    for (const change of one.changes) expect(change).toMatch(/^(KIP|KAFKA)-\d+$/);
    expect(one.changes.length === 0).toBe(one.since === null);
  });

  it('names recordings and a scenario that there are', () => {
    for (const name of one.recordings) {
      expect(name).toMatch(/^(named|generations\/[\d.]+)\/[a-z0-9-]+$/);
    }
    if (one.scenarioId !== null) {
      expect(scenarios.map(({ id }) => id)).toContain(one.scenarioId);
    }
  });
});

describe('the comparisons', () => {
  it('have different ids', () => {
    expect(new Set(comparisons.map(({ id }) => id)).size).toBe(comparisons.length);
  });

  it('name recordings that are in the repository', () => {
    const names = listRecordings(recordingsFolder('kafka')).map(({ name }) => name);
    for (const name of comparisons.flatMap(({ recordings }) => recordings)) {
      expect(names).toContain(`${name}.jsonl`);
    }
  });

  it('switch every rule that a generation switches, each in a row of its own', () => {
    const switched = ruleComparisons.flatMap(({ before, after }) =>
      (Object.keys(after.behaviour) as (keyof KafkaBehaviour)[]).filter(
        (rule) => before.behaviour[rule] !== after.behaviour[rule],
      ),
    );
    const withoutRow = [
      'epochBumpOnProposal',
      'fencingEndsSession',
      'staleLatestOffset',
      'uncappedMinIsr',
    ];
    const known = Object.keys(rulesOf('4.4'));
    expect([...switched, ...withoutRow].toSorted()).toEqual(known.toSorted());
  });

  it('name the release that changed the rule', () => {
    for (const { since, before, after } of ruleComparisons) {
      for (const rule of Object.keys(after.behaviour) as (keyof KafkaBehaviour)[]) {
        if (before.behaviour[rule] === after.behaviour[rule]) continue;
        expect(rulesOf(since ?? '')[rule], rule).toBe(after.behaviour[rule]);
        // No release applied an ISR shrink before it was confirmed.
        if (rule !== 'maximalIsr') expect(since, rule).toBe(releaseThatChanged(rule));
      }
    }
  });

  it('break invariants before the change and none after, where the rule is about safety', () => {
    const harmless = ['epoch-before-its-records', 'no-epoch-for-a-shrink', 'unclean-setting'];
    for (const one of ruleComparisons) {
      if (harmless.includes(one.id)) continue;
      expect(run(one, one.before).broken, one.id).not.toEqual([]);
      expect(run(one, one.after).broken, one.id).toEqual([]);
    }
  });
});

describe('KIP-101’s second story', () => {
  const one = comparison('two-crashes');

  it('loses a record on both sides, but only the old rule leaves two records at one offset', () => {
    const [before, after] = [run(one, one.before), run(one, one.after)];
    for (const { broken } of [before, after]) expect(broken).toContain('noCommittedLoss');
    const readBy = ({ frames }: typeof before) =>
      probeCommand(
        { of: 'readValues' },
        frames.filter(({ commandNumber }) => commandNumber === one.commands.length),
        Number,
      );
    expect([readBy(before), readBy(after)]).toEqual([
      ['m1', 'm2'],
      ['m1', 'm3'],
    ]);
  });
});

describe('what real clusters did', () => {
  it('is so in every generation that has the rule, and in none that has not', () => {
    const since = (name: Generation) => GENERATIONS.slice(GENERATIONS.indexOf(name));
    const before = (name: Generation) => GENERATIONS.slice(0, GENERATIONS.indexOf(name));
    expect(generationsLike('lost-record', 'before')).toEqual(['0.10']);
    expect(generationsLike('lost-record', 'after')).toEqual(since('0.11'));
    expect(generationsLike('diverged', 'before')).toEqual(['0.11']);
    expect(generationsLike('which-error', 'before')).toEqual(before('3.7'));
    expect(generationsLike('which-error', 'after')).toEqual(since('3.7'));
    expect(generationsLike('visible-below-minimum', 'before')).toEqual(before('3.7'));
    expect(generationsLike('visible-below-minimum', 'after')).toEqual(since('3.7'));
    expect(generationsLike('paused-leader', 'before')).toEqual(GENERATIONS);
  });

  it('an epoch without records is unknown to its leader before 2.0.1, and ends at its log end after', () => {
    const one = comparison('epoch-before-its-records');
    const sentencesOf = (side: Side) => {
      const { track, frames } = run(one, side);
      return frames
        .filter(({ event }) => event.type === 'ClientAnswered')
        .map(({ event, before, after }) => track.sentenceOf(event, before.view, after.view));
    };
    expect(sentencesOf(one.before)).toEqual([
      'Broker 2 does not know where that leader epoch ends.',
    ]);
    expect(sentencesOf(one.after)).toEqual([
      'Broker 2 responds that leader epoch 1 ends at offset 1 in its log.',
    ]);
  });
});

describe('timed', () => {
  it('lets the clock run between the commands and up to the end', () => {
    const crash = { type: 'crash', node: 1 } as const;
    expect(
      timed(
        [
          [0, crash],
          [5, { type: 'start', node: 1 }],
        ],
        9,
      ),
    ).toEqual([
      crash,
      { type: 'advanceClock', ms: 5 },
      { type: 'start', node: 1 },
      { type: 'advanceClock', ms: 4 },
    ]);
    expect(() => timed([[5, crash]], 4)).toThrow('4 ms is before 5 ms');
  });
});
