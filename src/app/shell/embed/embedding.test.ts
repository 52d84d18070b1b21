import { afterEach, describe, expect, test, vi } from 'vitest';
import type { EmbedMessage } from '../../show/embed/host-message';
import { scenarios } from '#content/catalogue';
import { defined } from '#sim/core/testing/defined';
import { loadLanguage } from '#base/i18n/load';
import { choose, ENGLISH } from '#base/i18n/texts';
import type { Request } from '#worker/protocol/index';
import { stubPaints } from '../../run/testing/paints';
import { realSimulator } from '../../run/testing/real-simulator';
import { parseEmbedUrl } from '../../show/embed/url';
import { Embedding } from './embedding.svelte';

const LESSON = '#/minikafka/lesson';
const LAST = 7;

stubPaints();

afterEach(() => {
  choose(ENGLISH);
});

/** An embedded page on a real simulation and what its host hears. Replies to `held` requests wait to be let go. */
function embedded(search = '', hash = LESSON, content = {}, isAnimated = false) {
  const heard: EmbedMessage[] = [];
  const held = new Set<Request['type']>();
  const waiting: (() => void)[] = [];
  let say: (data: unknown) => void = () => undefined;
  const { simulator } = realSimulator(async ({ type }) => {
    if (held.has(type)) await new Promise<void>((go) => waiting.push(go));
    void look();
  }, content);
  const host = {
    tell: (message: EmbedMessage) => heard.push(message),
    listen: (listener: (data: unknown) => void) => {
      say = listener;
    },
  };
  const given = parseEmbedUrl(`?embed=1${search}`, hash);
  const embedding = new Embedding({ simulator, host, reducedMotion: () => !isAnimated }, given);
  /** What the page's effect does: it runs whenever one of the tasks that wait is done. */
  async function look(): Promise<void> {
    for (let more = 0; more < 60; more += 1) {
      embedding.reportPosition();
      await Promise.resolve();
    }
  }
  const letGo = (): void => {
    held.clear();
    for (const go of waiting.splice(0)) go();
  };
  const send = (message: object): void => {
    say({ isrscope: 1, ...message });
  };
  const kinds = (): readonly string[] => heard.map(({ type }) => type);
  const { session, player } = embedding.context;
  return { embedding, session, player, heard, kinds, send, held, waiting, letGo };
}

/** Sets the page right as its effect would, and answers the frame that the host heard of last. */
async function reportedFrame({ embedding, heard }: ReturnType<typeof embedded>, frame: number) {
  await expect
    .poll(() => {
      embedding.reportPosition();
      return heard.findLast(({ type }) => type === 'frame');
    })
    .toMatchObject({ frame });
}

describe('opening', () => {
  test('tells ready, then the frame, then the step, and nothing before', async () => {
    const frame = embedded('&frame=5');
    await frame.embedding.start();
    expect(frame.kinds()).toEqual(['ready', 'frame', 'beat']);
    expect(frame.heard[0]).toMatchObject({ scenario: 'lesson', model: 'minikafka', frames: 8 });
    expect(frame.heard[1]).toMatchObject({ frame: 5 });
    expect(frame.embedding.sentences).toHaveLength(8);
  });

  test('what is wrong with the address comes before ready, in English in a Chinese frame', async () => {
    const chinese = await loadLanguage('zh');
    choose(chinese);
    const frame = embedded('&frame=99&theme=blue&x=1', '#/kafka/lesson');
    await frame.embedding.start();
    const errors = frame.heard.filter((message) => message.type === 'error');
    expect(errors.map(({ field }) => field)).toEqual(['x', 'theme', 'frame', 'model']);
    for (const { reason } of errors) expect(reason).toMatch(/^[A-Z][\x20-\x7e]+\.$/);
    expect(frame.kinds().slice(4)).toEqual(['ready', 'frame', 'beat']);
    // Its reader is told in the language of the frame.
    const [unknown] = frame.embedding.problems;
    expect(unknown?.reason).toMatch(/\p{Script=Han}/u);
    expect(frame.session.index).toBe(0);
  });

  test('an address without a scenario leaves nothing open, and moving is refused', async () => {
    const frame = embedded('', '#/minikafka/nowhere');
    await frame.embedding.start();
    frame.send({ type: 'seek', frame: 1 });
    expect(frame.heard).toEqual([
      {
        type: 'error',
        field: 'scenario',
        reason: 'The URL must name a scenario that can be opened.',
      },
      { type: 'error', field: 'type', reason: 'No scenario is open: wait for “ready”.' },
    ]);
  });

  test('a message that comes too early is refused and changes nothing', async () => {
    const frame = embedded('&frame=5');
    const started = frame.embedding.start();
    frame.send({ type: 'seek', frame: 1 });
    await started;
    expect(frame.kinds()).toEqual(['error', 'ready', 'frame', 'beat']);
    expect(frame.session.index).toBe(5);
  });
});

describe('another address in the same frame', () => {
  test('opens the other scenario: ready again, then its place', async () => {
    const frame = embedded('&frame=5');
    await frame.embedding.start();
    frame.heard.length = 0;
    await frame.embedding.follow('?embed=1&frame=5', '#/minikafka/breaking/0');
    expect(frame.kinds()).toEqual(['ready', 'frame', 'beat']);
    expect(frame.heard[0]).toMatchObject({ scenario: 'breaking' });
    expect(frame.heard[1]).toMatchObject({ frame: 0 });
  });

  test('that is wrong leaves open what was, which the host may move on', async () => {
    const frame = embedded('&frame=5');
    await frame.embedding.start();
    for (const hash of ['#/minikafka/nowhere', '#/kips', '#/a b/c']) {
      frame.heard.length = 0;
      await frame.embedding.follow('?embed=1&frame=5', hash);
      expect(frame.kinds(), hash).toEqual(['error']);
      expect(frame.embedding.problems, hash).toHaveLength(1);
    }
    expect(frame.session.run?.scenarioId).toBe('lesson');
    frame.send({ type: 'seek', frame: 2 });
    await reportedFrame(frame, 2);
    expect(frame.heard.filter(({ type }) => type === 'error')).toHaveLength(1);
  });

  test('names its view, unless the part before it does', async () => {
    const frame = embedded();
    await frame.embedding.start();
    const view = async (search: string, hash: string) => {
      await frame.embedding.follow(search, hash);
      return frame.embedding.context.diagram.current;
    };
    expect(await view('?embed=1', `${LESSON}/1?view=space-time`)).toBe('space-time');
    expect(await view('?embed=1', `${LESSON}/1`)).toBe('stage');
    expect(await view('?embed=1&view=space-time', `${LESSON}/1`)).toBe('space-time');
    expect(await view('?embed=1', '#/minikafka/nowhere')).toBe('space-time');
  });

  test('the later of two counts, and is the only one reported', async () => {
    const frame = embedded();
    await frame.embedding.start();
    frame.heard.length = 0;
    await Promise.all([
      frame.embedding.follow('?embed=1', '#/minikafka/breaking/99'),
      frame.embedding.follow('?embed=1', `${LESSON}/3`),
    ]);
    expect(frame.kinds()).toEqual(['ready', 'frame', 'beat']);
    expect(frame.session.run?.scenarioId).toBe('lesson');
    expect(frame.session.index).toBe(3);
  });
});

test('each answer to a question is reported once, with its verdict', async () => {
  const { embedding, heard } = embedded('&questions=1', '#/kafka/slow-follower', { scenarios });
  const { session, predictions } = embedding.context;
  await embedding.start();
  const { askedAt, right, commandNumber, choices } = defined(session.run?.questions[0]);
  await session.seek(askedAt);
  const wrong = right === 0 ? 1 : 0;
  for (const choice of [wrong, right]) {
    predictions.guess(defined(choices[choice]).answer);
    embedding.reportAnswer();
    embedding.reportAnswer();
  }
  const about = { task: 'slow-follower', part: String(commandNumber) };
  expect(heard.filter(({ type }) => type === 'answer' || type === 'verdict')).toMatchObject([
    { type: 'answer', ...about, answer: String(wrong) },
    { type: 'verdict', ...about, solved: false, attempts: 1 },
    { type: 'answer', ...about, answer: String(right) },
    { type: 'verdict', ...about, solved: true, attempts: 2 },
  ]);
});

describe('a scene', () => {
  const FAILOVER = '#/kafka/leader-failover';
  const RANGE = '&from=unavailable&to=takes+over';

  async function scene(search: string, isAnimated = false) {
    const frame = embedded(search, FAILOVER, { scenarios }, isAnimated);
    await frame.embedding.start();
    const { steps, questions } = defined(frame.session.run);
    const frameOf = (name: string) => defined(steps.find(({ label }) => label === name)).frame;
    return { ...frame, frameOf, question: defined(questions[0]) };
  }

  test('goes from its first step to its last, asks before it answers, and then returns the press', async () => {
    const { embedding, session, heard, send, frameOf, question } = await scene(
      `${RANGE}&projector=1&clicker=1`,
    );
    expect(session.index).toBe(frameOf('unavailable'));
    expect(heard.at(-1)).toEqual({ type: 'ends', atStart: true, atEnd: false });
    const press = async (type: string, frame: number, asks: unknown = null) => {
      send({ type });
      await expect.poll(() => [session.restsAt, embedding.scene.question]).toEqual([frame, asks]);
    };
    await press('next', question.askedAt, question);
    await press('next', frameOf('elected'));
    await press('next', frameOf('takes over'));
    expect(heard.findLast(({ type }) => type === 'ends')).toEqual({
      type: 'ends',
      atStart: false,
      atEnd: true,
    });
    await press('next', frameOf('takes over'));
    expect(heard.findLast(({ type }) => type === 'leave')).toEqual({ type: 'leave', direction: 1 });
    await press('previous', frameOf('elected'));
    await press('previous', question.askedAt, question);
    await press('first', frameOf('unavailable'));
    await press('previous', frameOf('unavailable'));
    expect(heard.findLast(({ type }) => type === 'leave')).toEqual({
      type: 'leave',
      direction: -1,
    });
    await press('last', frameOf('takes over'));
  });

  test('counts presses during a movement, but stops them at a question', async () => {
    const { player, send, question } = await scene('&from=healthy&clicker=1', true);
    for (let press = 0; press < 9; press += 1) send({ type: 'next' });
    expect(player.target).toBe(question.askedAt);
    player.stop();
  });

  test('does not end on a question about a step that it leaves out', async () => {
    const { embedding } = await scene('&from=crash&to=unavailable&clicker=1');
    expect(embedding.scene.cues.map(({ label }) => label)).toEqual(['crash', 'unavailable']);
  });

  test('does not end on a question that is asked at its last step', async () => {
    const hash = '#/minikafka/shrink-recover-fence';
    const { embedding, session } = embedded('&to=shrink&clicker=1', hash, { scenarios });
    await embedding.start();
    const last = defined(embedding.scene.cues.at(-1));
    expect(session.run?.questions.map(({ askedAt }) => askedAt)).toContain(last.frame);
    expect(last).toMatchObject({ kind: 'step', label: 'shrink' });
  });

  test.each([
    ['&from=nowhere', 'from', /no step “nowhere”. Use one of: start, healthy, crash/],
    ['&from=write&to=crash', 'to', /before the first step. Use one of: write, returns/],
  ])('%s is rejected with the labels to choose from', async (search, field, reason) => {
    const { embedding, heard } = await scene(search);
    expect(embedding.problems).toEqual([
      { field, reason: expect.stringMatching(reason) as string },
    ]);
    expect(heard[0]).toMatchObject({
      field,
      reason: expect.stringContaining('write, returns') as string,
    });
  });
});

describe('what the host says', () => {
  test('moves to a frame and to a step', async () => {
    const frame = embedded('&frame=0');
    await frame.embedding.start();
    for (const index of [LAST, 4]) {
      frame.send({ type: 'seek', frame: index });
      await reportedFrame(frame, index);
    }
    frame.send({ type: 'seek', beat: 'recover' });
    await reportedFrame(frame, LAST);
    expect(frame.heard.at(-1)).toMatchObject({ type: 'beat', label: 'recover' });
  });

  test.each([
    [{ type: 'seek', frame: 8 }, 'frame', 'There is no frame 8: the last one is 7.'],
    [{ type: 'seek', beat: 'no' }, 'beat', 'The scenario “lesson” has no beat “no”.'],
    [
      { type: 'fly' },
      'type',
      'The type of the message must be play, pause, seek, next, previous, first or last.',
    ],
  ])('%j is refused', async (message, field, reason) => {
    const frame = embedded('&frame=5');
    await frame.embedding.start();
    frame.send(message);
    expect(frame.heard.slice(3)).toEqual([{ type: 'error', field, reason }]);
    expect(frame.session.index).toBe(5);
  });

  test('plays, goes on playing when told again, and stands after pause', async () => {
    const frame = embedded('&frame=0');
    await frame.embedding.start();
    frame.send({ type: 'play' });
    await reportedFrame(frame, 1);
    frame.send({ type: 'play' });
    expect(frame.player.playing).toBe(true);
    frame.send({ type: 'pause' });
    expect(frame.player.playing).toBe(false);
    frame.send({ type: 'pause' });
    expect(frame.player.playing).toBe(false);
  });

  test('pause also ends playing that is still on its way to the start', async () => {
    // More frames than are fetched around the last one, so that the first must come from the worker.
    const frame = embedded();
    await frame.embedding.start();
    for (let more = 0; more < 40; more += 1) await frame.session.perform({ type: 'refreshIsr' });
    // The commands made it the user's own run, which would go on live. An embedded scenario starts over.
    vi.spyOn(frame.player, 'canGoLive', 'get').mockReturnValue(false);
    frame.held.add('frames');
    await frame.session.seek(frame.session.lastFrame);
    expect(frame.session.index).toBe(frame.session.lastFrame);
    frame.send({ type: 'play' });
    await expect.poll(() => frame.waiting.length).toBeGreaterThan(0);
    expect(frame.session.index).toBe(frame.session.lastFrame);
    frame.send({ type: 'pause' });
    frame.letGo();
    await expect.poll(() => frame.session.index).toBe(0);
    // A task later it would play.
    await new Promise((done) => setTimeout(done, 0));
    expect(frame.player.playing).toBe(false);
  });
});
