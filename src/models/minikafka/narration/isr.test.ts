import { describe, expect, it } from 'vitest';
import type { Command } from '../../../core/command';
import {
  CONFIG,
  FETCH,
  GENEROUS,
  produce,
  promote,
  REFRESH,
  THREE,
  narrate,
} from '../testing/narrate';

describe('sentenceOf an ISR event', () => {
  it('names the predicate that failed', () => {
    expect(narrate(CONFIG, produce('1', 'one'), REFRESH)[0]).toBe(
      'Broker 2 leaves the ISR: its lag of 1 is over the cap of 0.',
    );
    expect(narrate(CONFIG, { type: 'advanceClock', ms: 10_001 }, REFRESH)).toEqual([
      'Broker 2 leaves the ISR: its last fetch is 10,001 ms old, over the limit of 10,000 ms.',
    ]);
    const late: Command = { type: 'advanceClock', ms: 10_001 };
    expect(narrate(CONFIG, produce('1', 'a'), late, REFRESH)[0]).toBe(
      'Broker 2 leaves the ISR: its lag of 1 is over the cap of 0 and its last fetch is 10,001 ms old, over the limit of 10,000 ms.',
    );
  });

  it('speaks of several brokers at once', () => {
    expect(narrate(THREE, produce('1', 'a'), REFRESH)[0]).toBe(
      'Brokers 2 and 3 leave the ISR, each for the same reason: its lag of 1 is over the cap of 0.',
    );
    expect(narrate(THREE, produce('1', 'a'), REFRESH, FETCH).at(-1)).toBe(
      'Brokers 2 and 3 are back in the ISR: they meet all three conditions.',
    );
    const swap = [{ type: 'removeFromIsr', broker: 3 }, produce('1', 'a')] as const;
    expect(narrate(THREE, ...swap, { type: 'fetchFollowers', only: [3] }).slice(1)).toEqual([
      'Broker 3 is back in the ISR, and broker 2 leaves it: its lag of 1 is over the cap of 0.',
      'The high watermark moves to 1: every in-sync replica has reached it.',
    ]);
  });

  it('says of an unchanged ISR what keeps the others out', () => {
    expect(narrate(CONFIG, REFRESH)).toEqual([
      'The ISR stays {1, 2}: every follower meets all three conditions.',
    ]);
    expect(
      narrate(GENEROUS, produce('1', 'a'), { type: 'removeFromIsr', broker: 2 }, REFRESH),
    ).toEqual([
      'The ISR stays {1}, and broker 2 stays out: its LEO 0 is below the high watermark 1.',
    ]);
    expect(narrate({ ...CONFIG, brokers: [1] }, REFRESH)).toEqual([
      'The ISR stays {1}: there is no follower.',
    ]);
    const out: Command = { type: 'removeFromIsr', broker: 2 };
    expect(narrate(CONFIG, out, out)).toEqual([
      'The ISR stays {1}: the broker to remove is out already.',
    ]);
  });

  it('tells promotion and rejoin', () => {
    expect(narrate(CONFIG, promote(2))).toEqual([
      'Broker 2 becomes leader in epoch 1.',
      'The ISR is reset to broker 2 alone.',
    ]);
    expect(narrate(CONFIG, promote(1))[0]).toBe('Broker 1 stays leader and starts epoch 1.');
    expect(narrate(CONFIG, promote(9))).toEqual([
      'Broker 9 cannot lead: it is not in the ISR {1, 2}.',
    ]);
    expect(narrate(CONFIG, { type: 'rejoin', broker: 2 })).toEqual([
      'Broker 2 rejoins as a follower in epoch 0; its fetch time is renewed.',
      'Broker 2 leaves the ISR: a rejoining replica is out until a refresh finds it in sync.',
    ]);
  });
});
