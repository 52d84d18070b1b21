import { memoize } from 'es-toolkit';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NINE_DAYS } from '#content/essay/bad-days';
import { CHOICES, DECISIONS, isRejected, KAFKA_DESIGN, type Design } from '#content/essay/design';
import { designFragment, readDesignFragment } from '#content/essay/design-link';
import essay from '../../content/essay/essay.md?raw';
import { BENCHES, SHOWN_IN_WORKBENCH } from '#content/essay/figures';
import { defined } from '#sim/core/testing/defined';
import type { FrameData } from '#analysis/reports/index';
import { caseCount } from '#testing/random-cases';
import { outcomesOf as replayDays } from './replay';
import { storyOf } from './story';

const combinations = DECISIONS.reduce(
  (designs, name) =>
    designs.flatMap((design) => CHOICES[name].map((value) => ({ ...design, [name]: value }))),
  [KAFKA_DESIGN],
);
const designs = combinations.filter((design) => !isRejected(design));
const nameOf = (design: object) => Object.values(design).join(' ');
const outcomesOf = memoize(replayDays, { getCacheKey: nameOf });
const anyDesign = fc.noBias(fc.constantFrom(...designs));

/** Whether the brokers that a caption names are drawn as it says. */
function isPictured(text: string, before?: FrameData, frame?: FrameData): boolean {
  const brokers = frame?.view.brokers.filter(({ brokerId }) => text.includes(`${brokerId}`)) ?? [];
  return brokers.every(({ brokerId, state, log }) => {
    const orders = text.split('“').length - 1;
    const growth = log.endOffset - (before?.view.brokers[brokerId - 1]?.log.endOffset ?? 0);
    if (text.includes('loses everything')) return state === 'crashed' && log.endOffset === 0;
    if (text.includes('power fails')) return state === 'crashed' && log.endOffset <= 3;
    if (text.includes('crash')) return state === 'crashed';
    if (text.includes('restart')) return state === 'running';
    if (text.includes(' cop')) return growth === orders;
    if (text.includes(' delete')) return growth === -orders;
    if (text.includes(' leave')) return frame?.view.partition.isr.includes(brokerId) === false;
    return !text.includes('becomes the leader') || frame?.view.partition.leader === brokerId;
  });
}

test('the essay counts the designs that can run', () => {
  const [all, running] = [combinations.length, designs.length];
  expect(essay).toContain(
    `make ${all} designs, but Kafka’s producer rejects the ${all - running} that`,
  );
  expect(essay).toContain(`Of the other ${running}, exactly one`);
});

test('the essay counts each workbench’s decisions and days', () => {
  const WORDS = ['five', 'six', 'seven', 'eight', 'nine'];
  for (const { decisions, days } of BENCHES)
    expect(essay).toMatch(
      new RegExp(
        `${WORDS[decisions.length - 5]} decisions, and (the )?${WORDS[days.length - 5]} bad days`,
      ),
    );
});

test('in the first workbench, only Kafka’s design gets through every day', async () => {
  const { decisions, days } = defined(BENCHES[0]);
  const offered = designs.filter((design) =>
    DECISIONS.every((name) => decisions.includes(name) || design[name] === KAFKA_DESIGN[name]),
  );
  const survivors = [];
  for (const design of offered) {
    const outcomes = (await outcomesOf(design)).slice(0, days.length);
    if (outcomes.every(({ kind }) => kind === 'kept')) survivors.push(design);
  }
  expect(survivors).toEqual([KAFKA_DESIGN]);
  expect(essay).toContain('Exactly one design gets through all six days');
});

async function expectOnlyKafkaToPass(design: Design): Promise<void> {
  const name = nameOf(design);
  const kinds = (await outcomesOf(design)).map(({ kind }) => kind);
  expect(
    kinds.slice(0, 8).every((kind) => kind === 'kept'),
    name,
  ).toBe(name === nameOf(KAFKA_DESIGN));
  expect(kinds.slice(8), name).toEqual(['lost']);
}

test('Kafka’s design passes eight days and loses on the ninth, and no other choice in one or two decisions does', async () => {
  for (const design of designs)
    if (DECISIONS.filter((name) => design[name] !== KAFKA_DESIGN[name]).length <= 2)
      await expectOnlyKafkaToPass(design);
});

test('any design passes eight days only if it is Kafka’s, and loses on the ninth', async () => {
  await fc.assert(fc.property(anyDesign, expectOnlyKafkaToPass), { numRuns: caseCount(10) });
});

test('the model rejects the other combinations', async () => {
  for (const design of combinations.filter(isRejected))
    await expect(outcomesOf(design)).rejects.toThrow(/needs acks=all/);
});

async function expectPictured(design: Design): Promise<void> {
  const outcomes = await outcomesOf(design);
  for (const [at, day] of NINE_DAYS.entries()) {
    const { frames, captions, outcome, lost } = await storyOf({ design, day }, SHOWN_IN_WORKBENCH);
    const view = frames.at(-1)?.view;
    const log =
      view?.brokers
        .find(({ brokerId }) => brokerId === view.partition.leader)
        ?.log.records.map(({ value }) => value) ?? [];
    const isSaved = captions.some(({ text }) => text.includes('“saved”'));
    const missing = ['a', 'b', 'c', ...(isSaved ? ['d'] : [])].filter(
      (order) => !log.includes(order),
    );
    const kind =
      missing.length > 0
        ? 'lost'
        : new Set(log).size < log.length
          ? 'duplicated'
          : isSaved
            ? 'kept'
            : 'blocked';
    expect({ day, lost, outcome }).toMatchObject({
      lost: missing,
      outcome: { kind, lost: missing.length },
    });
    expect(outcome).toEqual(outcomes[at]);
    expect(
      captions.filter(
        ({ first, last, text }) => !isPictured(text, frames[first - 1], frames[last]),
      ),
      day,
    ).toEqual([]);
    expect(frames.slice(1).every(({ transition }) => transition.durationMs > 0)).toBe(true);
  }
}

test('Kafka’s design has the outcomes that its pictures and captions show', async () => {
  await expectPictured(KAFKA_DESIGN);
});

test('any design has the outcomes that its pictures and captions show', async () => {
  await fc.assert(fc.property(anyDesign, expectPictured), {
    numRuns: caseCount(2),
  });
});

test('a link names any design, and a damaged one names none', () => {
  for (const design of combinations) {
    const linked = { design, day: 'last-copy' } as const;
    expect(readDesignFragment(`#${designFragment(linked)}).`)).toEqual(linked);
  }
  const whole = 'design-3-all-recognized-2-clean-controller-epochs-on-two-crashes';
  expect(readDesignFragment(whole)).toEqual({ design: KAFKA_DESIGN, day: 'two-crashes' });
  for (const damaged of [
    whole.slice(0, -1),
    whole.replace('3', '5'),
    whole.replace('-all', ''),
    whole.replace('-on', '-1-on'),
  ])
    expect(readDesignFragment(damaged)).toBeNull();
});
