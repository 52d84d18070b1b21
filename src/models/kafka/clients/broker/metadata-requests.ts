import type { BrokerId } from '../../../../core/ids';
import type { ClientMetadataContent } from '../../protocol';
import type { Sim } from '../../sim';

/** PC-5: a broker responds from its own metadata, which can be out of date. */
export function serveMetadata(
  sim: Sim,
  broker: BrokerId,
  { request, client }: ClientMetadataContent,
): void {
  const known = sim.broker(broker).image.partition;
  const partition =
    known === null ? null : { leader: known.leader, leaderEpoch: known.leaderEpoch };
  sim.send(broker, 'client', { kind: 'ClientMetadataReply', request, client, broker, partition });
}
