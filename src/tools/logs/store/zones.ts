// A broker's zone comes from its latest registration in a controller's log or a dump, "KafkaConfig values",
// server.properties, kafka-configs, kafka-broker-api-versions, kafka-cluster list-endpoints, or a node such as (id: 1
// rack: a) in a log. A node's `rack: null` proves nothing.

import type { BrokerZone } from '../evidence';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';

/** A client names a group coordinator by 2^31 - 1 minus the broker's id. */
const COORDINATOR_IDS_FROM = 2 ** 31 - 1_000_000;
const SETTINGS_PER_BLOCK = 2000;
const OPEN_BLOCKS = 1000;

/** A line of a node's configuration. A zone is null if there is none, and undefined if it is a placeholder. */
export type NodeSetting =
  | { readonly kind: 'id'; readonly id: number }
  | { readonly kind: 'zone'; readonly zone: string | null | undefined }
  | { readonly kind: 'controllerOnly' };

/** Each broker's `broker.rack`. It is known only if all sources agree, so their order does not matter. */
export class Zones {
  /** Null if the broker has no zone, or if sources disagree. */
  private readonly stated = new Map<number, string | null>();
  private readonly registered = new Map<number, { epoch: number; zone: string | null }>();
  private readonly controllers = new Set<number>();
  /** The settings since the last block began, by where they come from, because containers' lines can alternate. */
  private readonly blocks = new Map<string, NodeSetting[]>();

  /** A zone of null says that the broker has none. */
  add(broker: number, zone: string | null): void {
    const known = this.stated.get(broker);
    if (known === zone || (known === undefined && this.stated.size >= LIMITS.brokers)) return;
    this.stated.set(broker, known === undefined ? usable(zone) : null);
  }

  /** A registration replaces those with a lower broker epoch. */
  register(broker: number, epoch: number, zone: string | null): void {
    const known = this.registered.get(broker);
    if (known === undefined ? this.registered.size < LIMITS.brokers : epoch > known.epoch)
      this.registered.set(broker, { epoch, zone: usable(zone) });
    else if (known?.epoch === epoch && known.zone !== zone) known.zone = null;
  }

  addController(id: number): void {
    if (this.controllers.size < LIMITS.brokers) this.controllers.add(id);
  }

  addSetting(origin: string, setting: NodeSetting): void {
    const block = this.blocks.get(origin);
    if (block === undefined) {
      if (this.blocks.size < OPEN_BLOCKS) this.blocks.set(detach(origin), [setting]);
    } else if (block.length < SETTINGS_PER_BLOCK) block.push(setting);
  }

  /** The settings that follow belong to another configuration. */
  endBlocks(): void {
    if (this.blocks.size === 0) return;
    for (const block of this.blocks.values())
      if (block.length < SETTINGS_PER_BLOCK) this.readBlock(block);
    this.blocks.clear();
  }

  all(): BrokerZone[] {
    const zones = new Map(this.stated);
    for (const [broker, { zone }] of this.registered)
      zones.set(broker, !zones.has(broker) || zones.get(broker) === zone ? zone : null);
    return [...zones]
      .filter(([id]) => id >= 0 && id < COORDINATOR_IDS_FROM && !this.controllers.has(id))
      .flatMap(([broker, zone]) => (zone === null ? [] : [{ broker, zone }]))
      .sort((a, b) => a.broker - b.broker);
  }

  private readBlock(block: readonly NodeSetting[]): void {
    // A configuration can have both `broker.id` and `node.id`.
    let lastId = -1;
    const settings = block.filter((each) => each.kind !== 'id' || lastId !== (lastId = each.id));
    const ids = settings.flatMap((each) => (each.kind === 'id' ? [each.id] : []));
    const zones = settings.flatMap((each) => (each.kind === 'zone' ? [each.zone] : []));
    const isController = settings.some(({ kind }) => kind === 'controllerOnly');
    // Nothing marks where concatenated files end, so each of them must be seen to have one id and one zone.
    const isPaired =
      !isController &&
      ids.length === zones.length &&
      settings.every(({ kind }, at) => at % 2 === 0 || kind !== settings[at - 1]?.kind);
    if (ids.length !== 1 && !isPaired) return;
    if (isController) this.addController(lastId);
    for (const [at, zone] of zones.entries())
      if (zone !== undefined) this.add(ids[at] ?? lastId, zone);
  }
}

function usable(zone: string | null): string | null {
  const isName = zone !== null && zone.trim() !== '' && zone.length <= LIMITS.zoneCharacters;
  return isName && !/\p{Cc}/u.test(zone) ? detach(zone) : null;
}
