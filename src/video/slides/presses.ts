/** The plan of a deck: what each press of a clicker shows, in the order of a presentation. */
import type { FrameIndex } from '#core/ids';
import { firstSentence } from '#i18n/words';
import { TRY_LABEL, tryLabel } from '#input/try-position';
import { choiceOf, isSlide, type Playlist, type PlaylistSlide } from '#lessons/playlist';
import type { RunInfo, TryChart } from '#worker/protocol/index';
import { isOwn, tryItOf } from '#worker/protocol/run-kind';
import type { Session } from '#app/run/session.svelte.ts';
import { chartedTry, type ChartedTry } from '#app/features/try-it/figure-data';
import type { StepReference } from '#present/lookahead';
import { answerLine, letterOf, stopsOf, type Stop } from '#cues/stops';
import { startOf, stopsOfItem } from '#present/talk-order';
import { tryStopsOf, type TryStop } from '#cues/try-stops';
import present from '#texts/present';
import t from '#texts/slides';
import { highestOf } from '#app/features/try-it/layout/chart';
import { playlistCard } from '../layout/cards';
import type { VideoFrameState } from '../layout/frames';

export interface Press {
  /** The picture at rest. */
  readonly shown: VideoFrameState;
  readonly notes: string;
  /** Absent on a slide without a stage. */
  readonly run?: RunInfo;
  readonly charted?: ChartedTry;
  /** The frame at which the movement starts. Absent if nothing moves. */
  readonly from?: FrameIndex | undefined;
}

/** What a plan needs of the page. */
export interface Planner {
  readonly session: Session;
  /** Opens a scenario's run in the worker, and leaves the page's own run as it is. */
  readonly open: (step: StepReference) => Promise<RunInfo>;
  /** The public URL of the site, for slides that link to it; null if it has none. */
  readonly siteUrl: string | null;
  readonly signal: AbortSignal;
}

/** In a note, this sign begins the rest of a line that is about keys, which do nothing in a deck. */
const ABOUT_KEYS = / ?▸▸.*/g;

/** No audience chooses at a decision, so all of its consequences play in turn. */
export async function pressesOfTalk(playlist: Playlist, planner: Planner): Promise<Press[]> {
  const { catalogue } = planner.session;
  const presses: Press[] = [];
  for (const [at, given] of playlist.items.entries()) {
    planner.signal.throwIfAborted();
    const item = { ...given, note: given.note.replaceAll(ABOUT_KEYS, '').trim() };
    if (isSlide(item)) {
      presses.push(slidePress(item, planner));
      continue;
    }
    const run = await planner.open(item);
    if (run.kind === 'tryIt') {
      presses.push(...(await tryItPresses(run, item.note, planner)));
      continue;
    }
    const position = { playlist, item: at };
    const start = startOf(position, item, catalogue);
    const choice = choiceOf(playlist.items, at);
    const way = {
      from: run.steps.find(({ label }) => label === start)?.frame ?? 0,
      note: item.note,
      lead: choice === null ? null : present().chosen(choice),
    };
    presses.push(...(await stopPresses(run, stopsOfItem(position, run, catalogue), way, planner)));
  }
  return presses;
}

/** A title, the steps and questions of a run, and for a lesson its takeaway and its Try it. */
export async function pressesOfRun(shown: RunInfo, planner: Planner): Promise<Press[]> {
  const scenarioId = shown.scenarioId ?? '';
  const run = shown.kind !== 'tryIt' ? shown : await planner.open({ scenarioId, beat: '' });
  const slide = (kind: PlaylistSlide['slide'], heading: string, text: string): Press =>
    slidePress({ slide: kind, heading, text, note: '' }, planner);
  const stops = stopsOf(run);
  const end = { frame: run.frames - 1, step: null, asks: null, answers: null };
  const way = { from: 0, note: '', lead: null };
  const presses = [
    slide('title', run.title, run.modelTitle),
    ...(await stopPresses(run, stops.length > 0 ? stops : [end], way, planner)),
  ];
  if (isOwn(run)) return presses;
  if (run.conclusion !== null)
    presses.push(slide('summary', present().takeaway, run.conclusion.takeaway));
  if (!run.hasTryIt) return presses;
  const tryIt = await planner.open({ scenarioId, beat: TRY_LABEL });
  return [...presses, ...(await tryItPresses(tryIt, '', planner))];
}

function slidePress(slide: PlaylistSlide, { siteUrl }: Planner): Press {
  return {
    shown: { position: 0, words: playlistCard(slide, siteUrl) },
    notes: slide.note || slide.text,
  };
}

async function stopPresses(
  run: RunInfo,
  stops: readonly Stop[],
  way: { readonly from: FrameIndex; readonly note: string; readonly lead: string | null },
  planner: Planner,
): Promise<Press[]> {
  const presses: Press[] = [];
  for (const [at, { frame, step, asks, answers }] of stops.entries()) {
    planner.signal.throwIfAborted();
    const from = startOfMovement(run, stops[at - 1]?.frame ?? way.from, frame);
    const omitted = run.steps
      .filter((each) => (from ?? frame) < each.frame && each.frame < frame)
      .map(({ text, name }) => t().fastForwarded(firstSentence(text ?? name)));
    const notes = (...lines: string[]) => [...lines, ...omitted].filter(Boolean).join('\n');
    if (asks !== null) {
      const words = { kind: 'question', at: frame, left: null } as const;
      const shown = { position: frame, words };
      presses.push({ run, from, shown, notes: notes(way.note, answerLine(asks)) });
      continue;
    }
    const text = step?.text || (await summaryAt(frame, run, planner));
    const lead = answers === null ? way.lead : answerLine(answers);
    presses.push({
      run,
      from,
      shown: {
        position: frame,
        words: {
          kind: 'press',
          text,
          lead,
          letter: answers && letterOf(answers.right),
        },
      },
      notes: notes(way.note || text),
    });
  }
  return presses;
}

/** A talk that goes back in a run plays only the step at which it arrives. */
function startOfMovement(run: RunInfo, from: FrameIndex, to: FrameIndex): FrameIndex | undefined {
  const start = from <= to ? from : (stopsOf(run).findLast(({ frame }) => frame < to)?.frame ?? 0);
  return start < to ? start : undefined;
}

/** The caption of a frame that no author has described. */
async function summaryAt(at: FrameIndex, { runId }: RunInfo, { session }: Planner) {
  const range = { runId, from: at, to: at + 1, columns: 1 };
  const [frame] = (await session.request({ type: 'frames', ...range })).frames;
  return (frame?.summary ?? frame)?.sentence ?? '';
}

/** A guess and its result for each case. The chart fills in as the cases pass, and the last result states the rule. */
async function tryItPresses(first: RunInfo, note: string, planner: Planner): Promise<Press[]> {
  const charted = await chartedTry(planner.session, first, planner.signal);
  if (charted === null) return [];
  const { values } = charted.tryIt.slider;
  const stops = tryStopsOf(charted.tryIt, values, charted.chart);
  const chartAfter = (count: number) => chartOfCases(charted.chart, values, stops.slice(0, count));
  const highest = highestOf(charted.chart.series);
  const presses: Press[] = [];
  for (const [at, stop] of stops.entries()) {
    const run = await planner.open({ scenarioId: first.scenarioId ?? '', beat: tryLabel(stop) });
    const tryIt = tryItOf(run);
    if (tryIt === null) continue;
    const { headline } = tryIt.result;
    const withRule = run.steps[0]?.text ?? headline;
    const isLast = at === stops.length - 1;
    const words = (text: string, lead: string | null = null) =>
      ({ kind: 'press', text, lead, letter: null }) as const;
    // A talk's note introduces the Try it, and need not be true of its later cases.
    const notes = at === 0 && note !== '' ? `${note}\n${withRule}` : withRule;
    presses.push(
      {
        run,
        charted: { tryIt, highest, chart: chartAfter(at), hidesResult: true },
        shown: { position: 0, words: words(tryIt.question, present().guessFirst) },
        notes,
      },
      {
        run,
        charted: { tryIt, highest, chart: isLast ? charted.chart : chartAfter(at + 1) },
        from: tryIt.frame > 0 ? 0 : undefined,
        shown: { position: tryIt.frame, words: words(isLast ? withRule : headline) },
        notes,
      },
    );
  }
  return presses;
}

/** The points of a chart that the slider has passed on its way through these cases. */
function chartOfCases(
  chart: TryChart,
  values: readonly number[],
  cases: readonly TryStop[],
): TryChart {
  const series = chart.series.map(({ option, points }) => {
    const visited = cases.filter((each) => each.option === option).map(({ value }) => value);
    const isPassed = (value = NaN) =>
      Math.min(...visited) <= value && value <= Math.max(...visited);
    return { option, points: points.map((point, at) => (isPassed(values[at]) ? point : null)) };
  });
  return { ...chart, series };
}
