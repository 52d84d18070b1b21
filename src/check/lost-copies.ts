import type { BrokerId } from '../core/ids';
import { batchesAbove } from '../core/log';
import { brokerState } from '../models/kafka/state';
import { Cluster, openedState } from './cluster';
import type { Witness } from './result';

type Fate = 'disk' | 'unflushed' | 'truncated';

/** Why a record was lost. */
export interface LostCopies {
  readonly value: string;
  /** What became of the copy of each broker that ever stored the record. */
  readonly fates: readonly { readonly broker: BrokerId; readonly fate: Fate }[];
  /** The leader whose log a copy was truncated to match, if one was. */
  readonly leader: BrokerId | null;
}

/** Replays a run and follows the copies of the first record that it loses. Null if it loses none. */
export function lostCopiesOf({ config, commands, moments }: Witness): LostCopies | null {
  const value = moments.find((moment) => moment.kind === 'settled')?.lost[0];
  if (value === undefined) return null;
  const fates = new Map<BrokerId, Fate>();
  let leader: BrokerId | null = null;
  const cluster: Cluster = new Cluster(openedState(config), (event) => {
    if (event.type !== 'LogTruncated' || event.cause === 'lostLog') return;
    if (!event.removed.some((record) => record.value === value)) return;
    fates.set(event.broker, 'truncated');
    leader = brokerState(cluster.state, event.broker).image.partition?.leader ?? null;
  });
  const holders = () =>
    cluster.state.brokers
      .filter(({ disk }) => batchesAbove(disk.log, 0).some(({ values }) => values.includes(value)))
      .map(({ brokerId }) => brokerId);

  for (const command of commands) {
    const before = holders();
    cluster.apply([command]);
    if (command.type !== 'loseLog' && command.type !== 'crash') continue;
    for (const brokerId of before) {
      if (holders().includes(brokerId)) continue;
      fates.set(brokerId, command.type === 'loseLog' ? 'disk' : 'unflushed');
    }
  }
  const sorted = [...fates].sort(([a], [b]) => a - b);
  return { value, fates: sorted.map(([broker, fate]) => ({ broker, fate })), leader };
}
