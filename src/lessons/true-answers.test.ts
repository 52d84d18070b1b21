import { describe, expect, it } from 'vitest';
import type { Selection } from '../core/model';
import { takeStep } from '../core/step';
import { explain } from '../models/kafka/explain/index';
import { registrationOf } from '../models/kafka/metadata-image';
import { kafka } from '../models/kafka/model';
import { scenarios } from './catalogue';

const ISR: Selection = { kind: 'isr', broker: null };
const HW: Selection = { kind: 'highWatermark' };
const broker = (id: number): Selection => ({ kind: 'broker', broker: id });

/** The state after each frame of a scenario. */
function statesOf({ config, steps }: (typeof scenarios)[number]) {
  let state = kafka.create(config);
  return [null, ...steps].flatMap((given, step) =>
    takeStep(kafka, state, step, given?.command ?? null).map((frame) => (state = frame.state)),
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

it('an election or a fencing that is announced comes at that very moment', () => {
  for (const scenario of scenarios.filter(({ modelId }) => modelId === 'kafka')) {
    const states = statesOf(scenario);
    for (const [frame, state] of states.entries()) {
      const said = JSON.stringify(explain(state, ISR));
      const images = states
        .slice(frame)
        .filter(({ nowMs }) => nowMs === state.nowMs)
        .map(({ controller }) => controller.image);
      const elects = images.some(({ partition }) => partition?.leader !== null);
      const [, leaving] = /Broker (\d) is being fenced/.exec(said) ?? [];
      const fences = images.some((image) => registrationOf(image, Number(leaving))?.fenced);
      expect
        .soft(elects || !said.includes('can be elected now'), `${scenario.id}/${frame}`)
        .toBe(true);
      expect.soft(fences || leaving === undefined, `${scenario.id}/${frame} fences`).toBe(true);
    }
  }
});

describe('why, where the usual answer would be false', () => {
  it.each<[string, string, Selection]>([
    ['K1.1', 'from offset 0; its log ends at 1 by now', HW],
    ['K1.1', 'Broker 2 is in the ISR: it was caught up 61 ms ago, at most 30,000 ms.', broker(2)],
    ['K1.1', 'the request is answered now', { kind: 'request', request: 1 }],
    ['K2.1', 'outside the registered ISR, but leader 1 has not heard', broker(3)],
    ['K2.1', 'in the registered ISR, but leader 1 has not heard', broker(3)],
    ['K2.1', 'the leader takes it for fenced still', broker(3)],
    ['K2.2', 'without one it gives up in 12,020 ms', broker(3)],
    ['K2.4', 'The controller does not run', broker(3)],
    ['K3.7', 'does not fetch: it is stopping', broker(1)],
    ['K4.1', 'it takes no write', ISR],
    ['K4.1', 'counts as caught up at the start of this term', broker(3)],
    ['K4.5', 'checkpoint on disk: more may be committed', HW],
    ['K4.8', 'Broker 1 answers no consumer now', HW],
    ['K4.8', 'answered only after the broker resumes', broker(2)],
    ['K5.3', 'a replica can be elected now', ISR],
    ['K5.3', 'is being fenced', ISR],
    ['K5.8', 'What the next leader lacks is lost', broker(1)],
    ['K7.5', 'counts with it at once', ISR],
    ['K7.5', 'counts without it as soon as it asks', broker(3)],
    ['K7.8', 'may lack what a too small ISR has committed', ISR],
    ['K7.12', 'the high watermark moves on', ISR],
    ['K8.2', 'Its fetch has no answer: the leader is paused', broker(1)],
  ])('%s: %s', (number, words, selection) => {
    expect(saidIn(number, selection)).toContain(words);
  });
});
