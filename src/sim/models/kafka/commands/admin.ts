import * as v from 'valibot';
import { BROKERS_MAX } from '#base/limits';
import { byteRate } from '#base/i18n/words';
import { parseWholeNumber } from '#base/input/whole-number';
import { brokerInput } from '../../common/commands';
import { brokerId, brokerList, whole } from '#base/input/schemas';
import { defineCommand, type FieldValues } from '../../common/command-definition';
import targets from '#texts/targets';
import { partitionEntries, topicEntry } from '../../common/target';
import t from '#texts/kafka-commands';
import replicaCommands from '#texts/replica-commands';
import { partitionInputs, topicInput } from './target-inputs';
import { asRequest } from '#sim/core/fault';

/** The form has a throttle in MB/s. */
export const BYTES_PER_MB = 1_000_000;
/** An unused quota lets a whole record through, which is about this much over its eleven seconds. */
const THROTTLE_MIN_MB = 0.1;
const THROTTLE_MAX_MB = 100_000;
const MIN_ISR = 'min.insync.replicas';
const RETENTION = 'retention.ms';
const UNCLEAN_ELECTION = 'unclean.leader.election.enable';

/** An administrator's requests. */
export const ADMIN_COMMANDS = [
  defineCommand({
    // Changes a setting of a topic.
    schema: v.pipe(
      v.strictObject({
        type: v.literal('alterConfig'),
        name: v.picklist([MIN_ISR, UNCLEAN_ELECTION, RETENTION]),
        /** 0 and 1 stand for false and true. A retention of -1 has no limit. */
        value: whole(-1),
        ...topicEntry,
      }),
      v.forward(
        v.check(
          ({ name, value }) =>
            name === RETENTION || (name === MIN_ISR ? value >= 1 : value === 0 || value === 1),
        ),
        ['value'],
      ),
    ),
    scope: 'topic',
    name: () => t().alterConfigName,
    describe: ({ name, value }) =>
      t().alterConfig(name, String(name === UNCLEAN_ELECTION ? value !== 0 : value)),
    form: (context) => ({
      ...topicInput(context),
      name: { label: t().settingLabel, start: MIN_ISR },
      value: { label: t().valueLabel, start: 1, hint: t().valueHint, parse: parseSetting },
    }),
    icon: () => 'change',
    fault: asRequest,
  }),

  defineCommand({
    // Asks the controller for an election, in every partition unless the command names a topic or a partition.
    schema: v.strictObject({
      type: v.literal('electLeader'),
      election: v.picklist(['preferred', 'unclean']),
      ...partitionEntries,
    }),
    scope: 'partitions',
    name: () => t().electLeaderName,
    describe: ({ election }) => (election === 'preferred' ? t().electPreferred : t().electUnclean),
    form: (context) => ({
      ...partitionInputs(context, targets().everyPartitionHint),
      election: {
        label: t().electionLabel,
        start: 'preferred',
        hint: t().electionHint,
        choices: [
          { value: 'preferred', label: t().electionPreferred },
          { value: 'unclean', label: t().electionUnclean },
        ],
      },
    }),
    icon: () => 'crown',
    fault: asRequest,
  }),

  defineCommand({
    // Asks the controller to unregister a broker.
    schema: v.strictObject({ type: v.literal('unregisterBroker'), broker: brokerId }),
    name: () => t().unregisterBrokerName,
    describe: ({ broker }) => t().unregisterBroker(broker),
    form: brokerInput,
    fault: asRequest,
  }),

  defineCommand({
    // Starts a reassignment to `replicas`, the preferred leader first. Repeat the command to change the throttle.
    schema: v.strictObject({
      type: v.literal('reassign'),
      replicas: brokerList,
      /** In bytes per second. Each record counts as 1 MB, so a rate below about 100 kB/s slows the copying no further. */
      throttle: v.exactOptional(whole(1)),
      ...partitionEntries,
    }),
    scope: 'partition',
    name: () => replicaCommands().reassignName,
    describe({ replicas, throttle }) {
      const target = `[${replicas.join(', ')}]`;
      return throttle === undefined
        ? replicaCommands().reassign(target)
        : replicaCommands().reassignThrottled(target, byteRate(throttle));
    },
    form: (context) => ({
      ...partitionInputs(context),
      replicas: {
        label: replicaCommands().replicasLabel,
        hint: replicaCommands().replicasHint,
        start: context.view.brokers.map(({ brokerId: id }) => id).join(', '),
        parse: parseReplicas,
      },
      throttle: {
        label: replicaCommands().throttleLabel,
        hint: replicaCommands().throttleHint,
        parse: parseThrottle,
      },
    }),
    icon: () => 'change',
    fault: asRequest,
  }),

  defineCommand({
    // Removes the throttles, once every reassignment has finished.
    schema: v.strictObject({ type: v.literal('verifyReassignment') }),
    name: () => replicaCommands().verifyName,
    describe: () => replicaCommands().verify,
    form: () => ({}),
    fault: asRequest,
  }),

  defineCommand({
    // Cancels a reassignment, and removes the partition's throttle.
    schema: v.strictObject({ type: v.literal('cancelReassignment'), ...partitionEntries }),
    scope: 'partition',
    name: () => replicaCommands().cancelName,
    describe: () => replicaCommands().cancel,
    form: (context) => partitionInputs(context),
    fault: asRequest,
  }),

  defineCommand({
    // Deletes the records before an offset.
    schema: v.strictObject({
      type: v.literal('deleteRecords'),
      /** -1 is the high watermark. */
      before: whole(-1),
      /** Defaults to the leader. */
      broker: v.exactOptional(brokerId),
      ...partitionEntries,
    }),
    scope: 'partition',
    name: () => replicaCommands().deleteRecordsName,
    describe: ({ before }) =>
      before === -1 ? replicaCommands().deleteCommitted : replicaCommands().deleteRecords(before),
    form: (context) => ({
      ...partitionInputs(context),
      before: {
        label: replicaCommands().beforeLabel,
        hint: replicaCommands().beforeHint,
        start: -1,
      },
    }),
    fault: asRequest,
  }),
] as const;

function parseSetting(text: string, { name }: FieldValues): object | string {
  if (name === UNCLEAN_ELECTION) {
    if (/^(true|1)$/i.test(text)) return { value: 1 };
    return /^(false|0)$/i.test(text) ? { value: 0 } : t().notABoolean(text);
  }
  const value = parseWholeNumber(text, { min: name === RETENTION ? -1 : 1 });
  return typeof value === 'string' ? value : { value };
}

/** People type MB/s, and the command has bytes per second. */
function parseThrottle(text: string): object | string {
  if (text === '') return {};
  if (!/^-?(\d+\.?\d*|\.\d+)$/.test(text)) return replicaCommands().throttleNotANumber(text);
  if (Number(text) > THROTTLE_MAX_MB) return replicaCommands().throttleTooHigh(THROTTLE_MAX_MB);
  if (Number(text) <= 0) return replicaCommands().throttleTooLow;
  if (Number(text) < THROTTLE_MIN_MB) return replicaCommands().throttleTooFine(THROTTLE_MIN_MB);
  return { throttle: Math.round(Number(text) * BYTES_PER_MB) };
}

function parseReplicas(text: string): object | string {
  const replicas = text
    .split(/[\s,]+/)
    .filter((word) => word !== '')
    .map((word) => parseWholeNumber(word, { min: 0 }));
  if (replicas.length > BROKERS_MAX) return replicaCommands().tooManyReplicas(BROKERS_MAX);
  return replicas.find((replica) => typeof replica === 'string') ?? { replicas };
}
