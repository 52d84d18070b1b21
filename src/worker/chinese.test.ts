import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { Scenario } from '#documents/lessons/scenario';
import type { Selection } from '#sim/core/model';
import { labelText } from '#sim/models/kafka/narration/message-label';
import { upcomingSentence } from '#sim/models/kafka/narration/timers';
import { loadLanguage } from '#base/i18n/load';
import { choose, ENGLISH } from '#base/i18n/texts';
import { textOf } from '#base/i18n/phrases';
import type { Frame } from '#sim/engine/frame';
import type { TrackExplainer } from '#sim/engine/track-handle';
import { explainerOf } from '#sim/models/explainers';
import { explainSelection } from '#analysis/frames/explain-selection';
import type { Answer } from '#analysis/reports/index';
import { replayed } from '#content/testing/replayed';

/** Words that Chinese texts on Kafka leave in English: its terms, settings, requests, errors and rules. */
const STAYS = [
  '[a-z]+(?:[.][a-z]+)+',
  '[A-Z]+(?:_[A-Z]+)+',
  '[A-Z]{2,3}-[0-9]+',
  '(?:Fetch|Produce|ListOffsets|AlterPartition|Heartbeat|BrokerRegistration|ElectLeaders|Client)(?:Reply)?',
  'ClientMetadata(?:Reply)?|AlterPartitionReassignments|[A-Za-z]+Exception',
  'retries|(?:replicas|offset)(?==)|(?<==)(?:latest|earliest|none)',
  'OffsetForLeaderEpoch|Metadata|ClientRequest|AlterConfig|UnregisterBroker|DeleteRecords',
  'leader|follower|broker|controller|epoch|partition|producer|unclean|produce|acks|all|id|ms|[kM]B/s',
  'null|true|false|MiniKafka|Kafka|ISR|HW|LEO|ELR',
  // The topics of the scenarios with several partitions.
  'orders|audit|clicks',
];
const STAY = new RegExp(`(?<![A-Za-z.])(?:${STAYS.join('|')})(?![A-Za-z])`, 'g');
/** Values of records are what somebody wrote, one word each. */
const VALUES = /“[^”\s]*”/g;

/** Words of English in a text. */
function englishIn(text: string): readonly string[] {
  return (
    text
      .replace(VALUES, '')
      .replace(STAY, '')
      .match(/[A-Za-z]{2,}/g) ?? []
  );
}

/** Everything that can be pointed at in a frame. */
function selectionsOf({ after: { view } }: Frame): readonly Selection[] {
  const selections: Selection[] = [
    { kind: 'highWatermark' },
    { kind: 'isr', broker: null },
    { kind: 'controller' },
  ];
  for (const { brokerId: broker, log, internals } of view.brokers) {
    selections.push({ kind: 'broker', broker }, { kind: 'record', broker, offset: 0 });
    if (log.endOffset > 1) selections.push({ kind: 'record', broker, offset: log.endOffset - 1 });
    for (const { follower } of internals?.parked ?? []) {
      selections.push({ kind: 'parkedFetch', broker, follower });
    }
  }
  for (const { id } of view.messages) selections.push({ kind: 'message', message: id });
  for (const { request } of view.waiters) selections.push({ kind: 'request', request });
  for (const { offset } of view.controller?.records ?? []) {
    selections.push({ kind: 'metadata', offset });
  }
  return selections;
}

function textsOf({ sentence, why, notes, facts = [] }: Answer): readonly string[] {
  const compared = why.compared.flatMap(({ left, right }) => [
    left.name,
    right.name,
    `${left.value} ${right.value}`,
  ]);
  const fields = facts.flatMap(({ name, value }) => (name === '值' ? [name] : [name, value]));
  return [sentence, ...notes, ...compared, ...fields];
}

/** Frames between two of which everything is explained. */
const EVERY = 17;

function* textsOfRun(explainer: TrackExplainer): Generator<string> {
  const { track } = explainer;
  yield* track.invariants.map(({ statement }) => statement());
  yield* track.breaks.map(({ finding }) => textOf(finding));
  for (const frame of track.frames({ from: 0, to: track.frameCount })) {
    const { index, event, before, after } = frame;
    yield track.sentenceOf(event, before.view, after.view);
    const reason = explainSelection(explainer, index, { kind: 'frame' });
    if (reason !== null) yield* textsOf(reason);
    yield* after.view.messages.map(({ summary }) => labelText(summary));
    if (index % EVERY !== 0) continue;
    yield* after.view.timers.map((timer) => upcomingSentence(timer, after.view).sentence);
    for (const selection of selectionsOf(frame)) {
      const answer = explainSelection(explainer, index, selection);
      if (answer !== null) yield* [...textsOf(answer), answer.whyNot ?? ''];
    }
  }
}

/** What of a scenario is not in Chinese, each text once. */
async function englishOf({ id }: Scenario): Promise<readonly string[]> {
  const track = await replayed(id);
  return [...new Set(textsOfRun(explainerOf(track)))].filter((text) => englishIn(text).length > 0);
}

test('words of English are found among terms that stay', () => {
  expect(
    englishIn('broker 1 在 epoch 0 中 “this” 是 leader，acks=all，NOT_LEADER_OR_FOLLOWER'),
  ).toEqual([]);
  expect(englishIn('broker 1 追加“is not one value”')).toEqual(['is', 'not', 'one', 'value']);
  expect(englishIn('The leader 1 写 min.insync.replicas')).toEqual(['The']);
});

describe('whatever is said of a frame is said in Chinese', () => {
  beforeAll(async () => {
    choose(await loadLanguage('zh'));
  });
  afterAll(() => {
    choose(ENGLISH);
  });

  test.each(scenarios.map((scenario) => ({ id: scenario.id, scenario })))(
    '$id',
    async ({ scenario }) => {
      expect(await englishOf(scenario)).toEqual([]);
    },
  );
});
