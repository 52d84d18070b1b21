import type { Trial } from '#content/essay/bad-days';
import type { Shown } from '#content/essay/figures';
import type { Outcome } from '#content/essay/outcome';
import { ORDER } from '#content/lost-order';
import { errorIn } from '#core/flight';
import type { RecordValue } from '#core/log';
import { recordHarmsOf } from '#core/scoreboard-of';
import { brokerOf } from '#core/view';
import { paragraph, quoted, quotedList } from '#i18n/words';
import t from '#texts/story';
import type { Story } from '../protocol/essay';
import { captionsOf } from './captions';
import { figureFrames, flightsIn } from './figure-frames';
import { atOnce, paced } from './pace';
import { outcomeOf, replayTrial } from './replay';

export async function storyOf(trial: Trial, shown: Shown): Promise<Story> {
  const track = await replayTrial(trial);
  const frames = figureFrames(track, shown);
  const captions = captionsOf(frames, { track, shown, design: trial.design });
  const outcome = outcomeOf(track);
  const { view } = track.end;
  const { producers = [], consumers = [] } = view.clients ?? {};
  const lost = recordHarmsOf(track.end)
    .filter(({ kind }) => kind === 'lost')
    .sort((one, other) => one.fromMs - other.fromMs)
    .flatMap(({ values }) => values);
  const missing = producers.flatMap(({ records }) =>
    records.filter(({ value }) => lost.includes(value)),
  );
  const endOffset = brokerOf(view, view.partition.leader)?.log.endOffset ?? 0;
  const reading = consumers.map(({ records }) =>
    records.some(({ value }) => value === ORDER) ? t().wasRead : t().neverRead,
  );
  const ordered = frames.find(
    ({ commandNumber }) => track.commands[commandNumber - 1]?.type === 'send',
  );
  return {
    shown,
    frames: paced(atOnce(frames, captions), captions),
    captions,
    outcome,
    lost,
    isOverwritten: missing.some(({ offset }) => offset !== null && offset < endOffset),
    result: paragraph([
      ...(shown.includes('epochs') && shown.includes('controller') ? proposalIn(frames) : []),
      shown.includes('epochEnd') && lost.length > 0
        ? t().lostByHaste(quotedList(lost))
        : resultOf(outcome, lost),
      ...reading,
    ]),
    orderedAtMs: ordered?.view.nowMs ?? 0,
  };
}

function proposalIn(frames: Story['frames']): readonly string[] {
  const response = flightsIn(frames).find(({ message }) => message.kind === 'AlterPartitionReply');
  if (response === undefined) return [];
  return [errorIn(response.message) === null ? t().wasAccepted : t().wasRejected];
}

function resultOf({ kind, waitMs }: Outcome, lost: readonly RecordValue[]): string {
  if (kind === 'lost') return t().lost(quotedList(lost), lost.length);
  const order = quoted([ORDER]);
  return kind === 'kept' && waitMs > 0
    ? t().keptAfter(order, Math.round(waitMs / 1_000))
    : t()[kind](order);
}
