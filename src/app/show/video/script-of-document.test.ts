import { max } from 'd3';
import { expect, test } from 'vitest';
import { chaptersOf, cuesOf, linesOf } from './layout/captions';
import { closingCard, titleCard } from './layout/cards';
import { videoMs } from './layout/frames';
import { missedLength } from './layout/length';
import { shotsOfClip } from './layout/range';
import { readingMs } from './layout/reading';
import type { Shot, VideoScript } from './layout/script';
import { INCIDENT, opened, scriptOf, sharedVideo } from './testing/documents';
import { LESSONS } from './testing/lessons';

const WHAT_IF = {
  kind: 'changes',
  run: 'deposed-leader-is-fenced',
  changes: { acks: '1' },
} as const;
const DOCUMENTS = new Map<string, Parameters<typeof opened>[0]>([
  ['an incident', INCIDENT],
  ['a what-if', { comparison: WHAT_IF }],
]);
const scripts = new Map<string, Promise<VideoScript>>();

async function script(name: string): Promise<VideoScript> {
  const what = DOCUMENTS.get(name);
  if (what === undefined) return (await sharedVideo(name)).script;
  const found = scripts.get(name) ?? opened(what).then(scriptOf);
  scripts.set(name, found);
  return await found;
}

const timed = (of: VideoScript, lengthMs?: number) => shotsOfClip(of, {}, { pace: 1, lengthMs });

/** How long each caption below the stage stays, and whether it is that of the harm. */
function captionsOf(shots: readonly Shot[]) {
  const told = shots.filter(({ words }) => words.kind === 'text' && words.isName !== true);
  return [...new Set(told.map(({ words }) => words))].map((words) => {
    const own = told.filter((shot) => shot.words === words);
    return { words, ms: videoMs(own), isHarm: own.some(({ isHarm }) => isHarm) };
  });
}

test.each([...DOCUMENTS.keys(), 'talk-5', ...LESSONS])(
  'at any length, every text of %s stays until it is read',
  async (name) => {
    const video = await script(name);
    const usual = cuesOf(timed(video));
    const usualMs = videoMs(timed(video));
    const leastMs = videoMs(timed(video, 1));
    expect(leastMs).toBeLessThan(usualMs);
    for (const lengthMs of [1, leastMs + 1_000, (leastMs + usualMs) / 2, usualMs, 2 * usualMs]) {
      const shots = timed(video, lengthMs);
      expect(videoMs(shots)).toBeCloseTo(Math.max(leastMs, lengthMs));
      expect(missedLength(shots, lengthMs)).toBe(
        lengthMs === 1 ? Math.round(leastMs / 1_000) : null,
      );
      expect(cuesOf(shots).map(({ text }) => text)).toEqual(usual.map(({ text }) => text));
      for (const { text, fromMs, toMs } of cuesOf(shots))
        expect(Math.ceil(toMs - fromMs), text).toBeGreaterThanOrEqual(readingMs(text));
    }
  },
);

test.each([...DOCUMENTS.keys()])(
  '%s holds its harm longest, and grows only by its holds',
  async (name) => {
    const video = await script(name);
    const usual = timed(video);
    const longer = timed(video, videoMs(usual) + 30_000);
    for (const shots of [usual, longer, timed(video, videoMs(usual) - 1_000)]) {
      const captions = captionsOf(shots);
      const harms = captions.filter(({ isHarm }) => isHarm);
      expect(harms).toHaveLength(1);
      expect(harms[0]?.ms).toBe(max(captions, ({ ms }) => ms));
    }
    const motionOf = (shots: readonly Shot[]) => videoMs(shots.filter(({ moves }) => moves));
    expect(motionOf(longer)).toBeCloseTo(motionOf(usual));
  },
);

test.each([
  ['an incident', /takes over without them/],
  ['log-truncation', /truncates|lost/],
  ['a what-if', /1 record was lost/],
])('the harm of %s is where records go', async (name, caption) => {
  const harm = captionsOf(timed(await script(name), 1)).find(({ isHarm }) => isHarm);
  expect(harm?.words).toMatchObject({ text: expect.stringMatching(caption) as string });
  expect(harm?.ms).toBeGreaterThan(3_500);
});

test('a voice is never cut short for a length', async () => {
  const video = await script('an incident');
  const speech = new Map(linesOf(timed(video)).map(({ id }) => [id, { ms: 9_000 }]));
  const shots = shotsOfClip(video, {}, { pace: 1, speech, lengthMs: 1 });
  const starts = [...linesOf(shots).map(({ fromMs }) => fromMs), videoMs(shots)];
  expect(starts).toHaveLength(speech.size + 1);
  for (const [at, ms] of starts.slice(1).entries())
    expect(ms - (starts[at] ?? 0)).toBeGreaterThan(9_000);
});

test('an incident with its replay is one video of 90 s, which says what the fix costs', async () => {
  const shots = timed(await script('an incident'), 90_000);
  expect(videoMs(shots)).toBeCloseTo(90_000);
  expect(chaptersOf(shots).map(({ text }) => text)).toEqual(
    expect.arrayContaining([
      'Our set-up',
      'It dies',
      'The same night with acks=all',
      'What we changed',
    ]),
  );
  const texts = cuesOf(shots).map(({ text }) => text);
  expect(texts).toContainEqual(expect.stringMatching(/^The shop never hears.*a write waits/));
  expect(texts.join()).not.toContain('Let it sink in');
  expect(shots.some(({ words }) => words.kind === 'text' && /Fast-forward/.test(words.lead))).toBe(
    true,
  );
});

test('a clip takes all cues of a step', async () => {
  const video = await script('an incident');
  const label = video.parts.find(({ name }) => name.startsWith('The same night'))?.label;
  const shots = shotsOfClip(video, { from: label, to: label }, { pace: 1 });
  expect(cuesOf(shots).at(-1)?.text).toContain('The shop never hears');
  expect(new Set(shots.map(({ cue }) => cue)).size).toBe(2);
});

test('a Try it plays where it is included, and not at the end of its own lesson', async () => {
  const lesson = 'follower-leaves-the-isr';
  const tries = ({ parts }: VideoScript) => parts.filter(({ name }) => name === 'Try it').length;
  const text = `---\ntitle: Lag\n---\n\nLag.\n\n## Guess\n\n\`\`\`include\n${lesson}\nfrom: try\nto: try\n\`\`\`\n`;
  expect(tries(await scriptOf(await opened({ text })))).toBeGreaterThan(2);
  expect(tries(await script(lesson))).toBe(0);
});

test('the video of a what-if begins and ends with the harm', async () => {
  const video = await script('a what-if');
  const harm = '1 record was lost with acks=1, against 0 with acks=all.';
  const harmAndPrice = new RegExp(`${harm} The price is that writes paused .* with acks=all`);
  expect(titleCard(video)?.text).toContain(harm);
  expect(cuesOf(timed(video)).at(-2)?.text).toMatch(harmAndPrice);
  expect(closingCard(video)?.text).toMatch(harmAndPrice);
  expect(
    cuesOf(timed(video))
      .map(({ text }) => text)
      .join(),
  ).toContain('then lost with acks=1');
});
