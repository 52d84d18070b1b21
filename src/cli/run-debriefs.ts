// What `isrscope run --explain` adds. The JSON's fields may be added to, but never changed.
import type { TrackHandle } from '../engine/track-handle';
import { oneLine } from '../i18n/user-text';
import { paragraph } from '../i18n/words';
import { loadModel } from '../models/load';
import { partitionsOf } from '../simulate/run-json';
import { explainRun, type Explained } from '../worker/debrief/explain-run';
import { withProgress } from '../worker/tasks/long-task';
import { showingProgress } from './progress';
import type { Context } from './subcommand';

export async function debriefsOf(
  track: TrackHandle,
  context: Context,
): Promise<readonly Explained[]> {
  const work = explainRun(await loadModel(track.modelId), track);
  return await showingProgress(context, () => withProgress(work, 'Finding the causes…'));
}

export function debriefsJson(track: TrackHandle, debriefs: readonly Explained[]) {
  const partitions = partitionsOf(track);
  return debriefs.map((debrief) => ({
    kind: debrief.outcome.kind,
    partition: partitions[debrief.outcome.partition]?.name,
    causes: debrief.causes,
    sentences: [debrief.headline, ...debrief.lines.map(lineText), ...closingOf(debrief)],
    fromMs: debrief.outcome.fromMs,
    toMs: debrief.outcome.toMs,
  }));
}

export function debriefsText(track: TrackHandle, debriefs: readonly Explained[]): string {
  if (debriefs.length === 0)
    return '\nNo record was lost or duplicated, no write waited longer than 1 s, and no consumer was stuck.';
  const lines = debriefs.flatMap((debrief) => {
    const name = track.partitionNames[debrief.outcome.partition];
    return [
      '',
      name === undefined ? debrief.headline : `${name}: ${debrief.headline}`,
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
