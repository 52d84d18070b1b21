import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Command } from '#sim/core/command';
import { recordsBetween } from '#sim/core/log';
import { slice } from '#sim/core/vector';
import { caseCount } from '#testing/random-cases';
import { replicaState } from '../state';
import { configOf } from '../testing/options';
import { clock } from '../testing/play';
import { play } from '../testing/player';

const BROKERS = [1, 2, 3];

const fault = fc
  .tuple(fc.constantFrom(...BROKERS), fc.nat(9), fc.constantFrom(3, 400, 1_500, 4_000))
  .map(([node, kind, ms]): Command[] => {
    const faults: Command[] = [
      { type: 'crash', node },
      { type: 'crash', node, keep: 0 },
      { type: 'pause', node },
      { type: 'shutdown', broker: node },
      { type: 'disconnect', node },
      { type: 'disconnect', node, peer: 'client' },
      { type: 'setLink', from: node, to: 'client', state: 'held' },
      { type: 'start', node },
      { type: 'reconnect', node },
      { type: 'electLeader', election: 'unclean' },
    ];
    return [...faults.slice(kind, kind + 1), clock(ms)];
  });

const repair = BROKERS.flatMap((node): Command[] => [
  { type: 'reconnect', node },
  { type: 'resume', node },
  clock(3_000),
  { type: 'start', node },
]);

const settings = fc.constantFrom({}, { 'enable.idempotence': false }, { acks: 1 }, { acks: 0 });

it.each([{}, { orderedConnections: true }])(
  'keeps a scoreboard that a recount of the leader’s log confirms, whatever fails, with %j',
  async (order) => {
    const property = fc.property(settings, fc.array(fault, { minLength: 3 }), (own, faults) => {
      const config = { ...own, 'request.timeout.ms': 1_000, 'delivery.timeout.ms': 6_000 };
      const clients = {
        producers: [{ client: 'p', config, intervalMs: 700 }],
        consumers: [{ client: 'c', polling: true, config: { 'request.timeout.ms': 1_000 } }],
      };
      const cluster = configOf({
        minIsr: 2,
        lagMs: 3_000,
        kafka: { ...order, brokerSessionTimeoutMs: 3_000 },
      });
      const { state, situation, unexcused } = play({ ...cluster, clients }, [
        ...faults.flat(),
        { type: 'configureProducer', client: 'p', intervalMs: 0 },
        ...repair,
        clock(12_000),
      ]);
      expect(unexcused).toEqual([]);

      const producer = state.clients?.all[0];
      const records = producer?.role === 'producer' ? slice(producer.records) : [];
      const { log } = replicaState(state, situation.view.partition.leader ?? -1).disk;
      const stored = recordsBetween(log, { from: 0, to: log.endOffset }).map(({ value }) =>
        records.findIndex((record) => record.value === value),
      );
      const acknowledged = records.filter((record) => record.state === 'acknowledged');
      const distinct = (isCounted: (id: number, at: number) => boolean) =>
        new Set(stored.filter(isCounted)).size;
      const recount = {
        acknowledged: acknowledged.length,
        failed: records.length - acknowledged.length,
        lost: acknowledged.filter(({ id }) => !stored.includes(id)).length,
        duplicated: distinct((id, at) => stored.indexOf(id) < at),
        reordered: distinct((id, at) => stored.slice(0, at).some((earlier) => earlier > id)),
      };
      const { scoreboard, consumers } = situation.view.clients ?? {};
      expect(scoreboard).toMatchObject(recount);
      expect(consumers?.[0]).toMatchObject({
        state: 'fetching',
        position: situation.view.partition.highWatermark,
      });
    });
    await fc.assert(property, { numRuns: caseCount(20) });
  },
);
