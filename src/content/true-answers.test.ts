import { describe, expect, it } from 'vitest';
import type { Selection } from '#core/model';
import { executeCommand } from '#core/execute';
import { explain } from '#models/kafka/explain/index';
import { registrationOf } from '#models/kafka/metadata-image';
import { kafka } from '#models/kafka/model';
import { scenarios } from './catalogue';

const ISR: Selection = { kind: 'isr', broker: null };
const HW: Selection = { kind: 'highWatermark' };
const broker = (id: number): Selection => ({ kind: 'broker', broker: id });

/** The state after each frame of a scenario. */
function statesOf({ config, steps }: (typeof scenarios)[number]) {
  let state = kafka.create(config);
  return [null, ...steps].flatMap((given, commandNumber) =>
    executeCommand(kafka, state, commandNumber, given?.command ?? null).map(
      (frame) => (state = frame.state),
    ),
  );
}

/** All that is said of one thing through a scenario, a line for each frame. */
function saidIn(number: string, selection: Selection): string {
  const scenario = scenarios.find((known) => known.number === number);
  if (scenario === undefined) throw new Error(`there is no scenario ${number}`);
  return statesOf(scenario)
    .flatMap((state) => explain(state, selection) ?? [])
    .map(({ sentence, notes }) => [sentence, ...notes].join(' '))
    .join('\n');
}

it('an election or a fencing that is announced comes at that very moment @full', () => {
  for (const scenario of scenarios.filter(({ modelId }) => modelId === 'kafka')) {
    const states = statesOf(scenario);
    for (const [frame, state] of states.entries()) {
      const said = JSON.stringify(explain(state, ISR));
      const images = states
        .slice(frame)
        .filter(({ nowMs }) => nowMs === state.nowMs)
        .map(({ controller }) => controller.image);
      const elects = images.some(({ partitions }) => partitions[0]?.leader !== null);
      const [, leaving] = /Broker (\d) is being fenced/.exec(said) ?? [];
      const fences = images.some((image) => registrationOf(image, Number(leaving))?.fenced);
      expect
        .soft(elects || !said.includes('can now be elected'), `${scenario.id}/${frame}`)
        .toBe(true);
      expect.soft(fences || leaving === undefined, `${scenario.id}/${frame} fences`).toBe(true);
    }
  }
});

describe('why, where the usual answer would be false', () => {
  it.each<[string, string, Selection]>([
    ['K1.1', 'The follower’s log now ends at offset 1.', HW],
    [
      'K1.1',
      'Broker 2 is in the ISR because it was caught up 61 ms ago, within the limit of 30,000 ms.',
      broker(2),
    ],
    ['K1.1', 'so the request can complete', { kind: 'request', request: 1 }],
    [
      'K2.1',
      'removed broker 3 from the ISR, but the leader, broker 1, does not know yet',
      broker(3),
    ],
    ['K2.1', 'added broker 3 to the ISR, but the leader, broker 1, does not know yet', broker(3)],
    ['K2.1', 'the leader’s metadata still shows it as fenced', broker(3)],
    ['K2.2', 'The fetch times out in 12,020 ms', broker(3)],
    ['K2.4', 'the controller is not running', broker(3)],
    ['K3.7', 'is not fetching because it is shutting down', broker(1)],
    ['K4.1', 'so it accepts no writes', ISR],
    ['K4.1', 'counts as caught up when this leader epoch began', broker(3)],
    ['K4.5', 'checkpoint file, so more records may be committed', HW],
    ['K4.8', 'Broker 1 is not serving consumers right now', HW],
    ['K4.8', 'responds only after the broker resumes', broker(2)],
    ['K5.3', 'a replica can now be elected', ISR],
    ['K5.3', 'is being fenced', ISR],
    ['K5.8', 'Records that the next leader does not have will be lost', broker(1)],
    ['K7.5', 'uses it without waiting for confirmation', ISR],
    ['K7.5', 'stops waiting for the follower as soon as it proposes', broker(3)],
    ['K7.8', 'may be missing records committed while the ISR was below', ISR],
    ['K7.12', 'the high watermark still advances', ISR],
    ['K8.2', 'Its fetch gets no response because the leader is paused', broker(1)],
  ])('%s: %s', (number, words, selection) => {
    expect(saidIn(number, selection)).toContain(words);
  });
});
