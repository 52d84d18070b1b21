/** Texts about which replica a consumer with a client.rack reads from, and how far its high watermark is behind the leader's. */
import type { ConsumerClientView } from '#core/clients-view';
import type { BrokerId } from '#core/ids';
import { brokerOf } from '#core/view';
import { listed, nodeNamed, series } from '#i18n/words';
import type { FrameData } from '#worker/protocol/index';
import t from '#texts/applications';
import type { Row } from './cards';
import { plainRow } from './clients';
import type { Line } from './labels';
import { note, type Note } from './note';

/** The parts of a frame that describe its partitions. Without `cluster`, `view` has only the consumers of its own partition. */
export type Partitions = Pick<FrameData, 'view' | 'cluster'>;

/** How far a consumer's read replica is behind the leader, as text; null if it reads from the leader or there is no leader. */
function lagOf(
  frame: Partitions,
  consumer: ConsumerClientView,
): (Line & { short?: string }) | null {
  const { view, cluster } = frame;
  const shown = { leader: view.partition.leader, replicas: view.brokers };
  const partition = cluster?.partitions[consumer.partition ?? 0] ?? shown;
  const watermarkOf = (id: BrokerId | null | undefined) =>
    partition.replicas.find(({ brokerId }) => brokerId === id)?.highWatermark;
  const [own, leaders] = [watermarkOf(consumer.readReplica), watermarkOf(partition.leader)];
  if (own === undefined || leaders === undefined) return null;
  if (own < leaders) {
    const count = leaders - own;
    return { text: t().behindLeader(count), short: t().behindLeaderShort, tone: 'warn' };
  }
  return brokerOf(view, consumer.readReplica ?? null)?.state === 'running'
    ? { text: t().upToDate, tone: 'ink2' }
    : { text: t().noResponse, tone: 'warn' };
}

/** The "reads from" row of a consumer's card; null for a consumer without a client.rack. */
export function readReplicaRow(frame: Partitions, consumer: ConsumerClientView): Row | null {
  const { settings, readReplica, unusableReplica } = consumer;
  if (settings['client.rack'] === undefined) return null;
  const row = (value: string) => plainRow('reads-from', t().readsFrom, value);
  if (unusableReplica !== undefined)
    return {
      ...row(t().noReplica),
      notes: [{ text: t().cannotUse(unusableReplica), tone: 'bad' }],
    };
  if (readReplica === undefined) return row(t().theLeader);
  // Only the cluster view shows the lag on the card. On the stage, the read replica's own row shows it.
  const lag = frame.cluster === undefined ? null : lagOf(frame, consumer);
  return { ...row(nodeNamed(readReplica)), notes: lag?.tone === 'warn' ? [lag] : [] };
}

export function readReplicaNotes(frame: FrameData): readonly Note[] {
  const { view, subject } = frame;
  const consumers = view.clients?.consumers ?? [];
  const highlight = subject.highlights.includes('consumer') ? 'consumer' : 'read';
  return view.brokers.flatMap(({ brokerId }): Note | [] => {
    const here = consumers.filter((one) => one.readReplica === brokerId);
    if (here[0] === undefined) return [];
    const lag = lagOf(frame, here[0]);
    const tone = lag?.tone === 'warn' ? 'warn' : 'accent';
    const words =
      consumers.length === 1
        ? t().readsHere
        : t().namedReadsHere(listed(here.map(({ name }) => name)));
    return note(
      brokerId,
      { testId: 'read-replica', highlight, tone, lasts: 'quiet' },
      lag === null ? words : [words, lag.text],
      ...(lag?.tone === 'warn' ? [series([words, lag.text])] : []),
      ...(lag?.short === undefined
        ? []
        : [lag.text, lag.short].map((text) => [t().readHere, text])),
      words,
      t().readHere,
    );
  });
}
