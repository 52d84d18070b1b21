// What `isrscope run --explain` adds. The JSON's fields may be added to, but never changed.
import type { TrackHandle } from '#engine/track-handle';
import { oneLine } from '#i18n/user-text';
import { paragraph } from '#i18n/words';
import { loadModel } from '#models/load';
import { partitionsOf } from '#simulate/run-json';
import { explainRun, type Explained } from '#worker/debrief/explain-run';
import { outcomesOf, overlap, type Outcome, type OutcomeKind } from '#worker/debrief/outcomes';
import { withProgress } from '#worker/tasks/long-task';
import { showingProgress } from './progress';
import type { Context } from './subcommand';

/** The kinds that the help promises for `outcomes`. */
const JSON_KINDS: readonly OutcomeKind[] = ['lost', 'duplicated', 'paused', 'stuck'];

/** Writes fail during a pause, and a second copy is usually out of order too. One debrief tells both. */
const TOLD_WITH: Partial<Record<OutcomeKind, OutcomeKind>> = {
  failed: 'paused',
  reordered: 'duplicated',
};

export async function debriefsOf(
  track: TrackHandle,
  isJson: boolean,
  context: Context,
): Promise<readonly Explained[]> {
  const all = outcomesOf(track);
  const isToldElsewhere = (own: Outcome): boolean =>
    all.some(
      (one) =>
        one.kind === TOLD_WITH[own.kind] && one.partition === own.partition && overlap(one, own),
    );
  const outcomes = all.filter((one) =>
    isJson ? JSON_KINDS.includes(one.kind) : !isToldElsewhere(one),
  );
  const work = explainRun(await loadModel(track.modelId), track, outcomes);
  return await showingProgress(context, () => withProgress(work, 'Finding the causes…'));
}

export function debriefsJson(track: TrackHandle, debriefs: readonly Explained[]) {
  const partitions = partitionsOf(track);
  return debriefs.map((debrief) => ({
    kind: debrief.outcome.kind,
    partition: partitions[debrief.outcome.partition]?.name,
    causes: debrief.causes,
    sentences: [
      debrief.headline,
      ...(debrief.mechanism === null ? [] : [debrief.mechanism]),
      ...debrief.lines.map(lineText),
      ...closingOf(debrief),
    ],
    fromMs: debrief.outcome.fromMs,
    toMs: debrief.outcome.toMs,
  }));
}

export function debriefsText(track: TrackHandle, debriefs: readonly Explained[]): string {
  const lines = debriefs.flatMap((debrief) => {
    const name = track.partitionNames[debrief.outcome.partition];
    return [
      '',
      name === undefined ? debrief.headline : `${name}: ${debrief.headline}`,
      ...(debrief.mechanism === null ? [] : [debrief.mechanism]),
      ...debrief.lines.map((line) => {
        const clock = `${(line.atMs / 1_000).toFixed(1)} s`;
        return `${clock.padStart(10)}  ${line.cause === null ? '     ' : 'Cause'}  ${lineText(line)}`;
      }),
      ...closingOf(debrief).map((sentence) => `  ${sentence}`),
    ];
  });
  // A control character from a file must not reach the terminal.
  return lines.map(oneLine).join('\n');
}

function lineText({ cause, share, text }: Explained['lines'][number]): string {
  return paragraph([cause ?? '', share ?? '', text].filter((part) => part !== ''));
}

function closingOf({ notes, recovery, remedy }: Explained): readonly string[] {
  return [
    ...notes,
    ...(recovery === null ? [] : [recovery]),
    ...(remedy === null ? [] : [paragraph([remedy.effect, remedy.price])]),
  ];
}
