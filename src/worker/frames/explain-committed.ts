import type { BrokerId, Offset } from '#core/ids';
import { recordsBetween, type Log } from '#core/log';
import { quoted } from '#i18n/words';
import { brokerOf } from '#core/view';
import t from '#messages/request-facts';
import type { Frame } from '#engine/frame';

/**
 * The sentence for a record that was committed but is above the high watermark again, after a crash or an election. Null for
 * any other record, and for a record that the leader lacks.
 */
export function committedBefore(
  { view, history: { committed } }: Frame['after'],
  { broker, offset }: { broker: BrokerId; offset: Offset },
): string | null {
  const holder = brokerOf(view, broker);
  const judge = brokerOf(view, view.partition.leader ?? broker);
  if (!holder || !judge || offset < judge.highWatermark || offset >= committed.end) return null;
  const recordIn = (log: Log) => recordsBetween(log, { from: offset, to: offset + 1 })[0];
  const was = recordIn(committed.log);
  if (was === undefined) return null;
  const isKept = [recordIn(holder.log), recordIn(judge.log)].every(
    (record) => record?.leaderEpoch === was.leaderEpoch && record.value === was.value,
  );
  return isKept
    ? t().wasCommitted(quoted([was.value]), offset, judge.brokerId, judge.highWatermark)
    : null;
}
