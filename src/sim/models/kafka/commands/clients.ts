import * as v from 'valibot';
import * as common from '../../common/commands';
import { brokerId, signed } from '#base/input/schemas';
import { defineCommand } from '../../common/command-definition';
import { partitionEntries } from '../../common/target';
import t from '#texts/kafka-commands';
import { partitionInputs, recordInputs } from './target-inputs';

/** What Kafka's requests carry in place of an epoch. */
const UNDEFINED_EPOCH = -1;

/** Requests from producers and consumers. Kafka's clients send no negative numbers, so the forms accept none. */
export const CLIENT_COMMANDS = [
  defineCommand({
    ...common.produce,
    form: (context) => ({
      ...common.batchInputs(context, t().acksAll),
      ...recordInputs(context),
      broker: { label: t().produceBrokerLabel, hint: t().produceBrokerHint },
      timeoutMs: { label: t().timeoutLabel, hint: t().timeoutHint, min: 0 },
      ...common.producerInputs({ min: 0 }),
    }),
  }),

  defineCommand({
    ...common.read,
    form: (context) => ({
      ...common.rangeInputs({ min: 0 }),
      ...partitionInputs(context),
      broker: { label: t().readBrokerLabel, hint: t().readBrokerHint },
      leaderEpoch: { label: t().leaderEpochLabel, hint: t().readEpochHint, min: 0 },
      lastFetchedEpoch: {
        label: t().lastFetchedEpochLabel,
        hint: t().lastFetchedEpochHint,
        min: 0,
      },
    }),
  }),

  defineCommand({
    // Asks a broker for the latest offset.
    schema: v.strictObject({
      type: v.literal('listOffsets'),
      broker: brokerId,
      leaderEpoch: v.exactOptional(signed),
      ...partitionEntries,
    }),
    scope: 'partition',
    name: () => t().listOffsetsName,
    describe: ({ broker, leaderEpoch }) => t().listOffsets(broker, inEpoch(leaderEpoch)),
    form: (context) => ({
      ...common.brokerInput(context),
      ...partitionInputs(context),
      leaderEpoch: { label: t().leaderEpochLabel, min: 0 },
    }),
  }),

  defineCommand({
    // Asks where `leaderEpoch` ended.
    schema: v.strictObject({
      type: v.literal('offsetForLeaderEpoch'),
      broker: brokerId,
      leaderEpoch: signed,
      currentLeaderEpoch: v.exactOptional(signed),
      ...partitionEntries,
    }),
    scope: 'partition',
    name: () => t().offsetForLeaderEpochName,
    describe: ({ broker, leaderEpoch, currentLeaderEpoch }) =>
      t().offsetForLeaderEpoch(broker, leaderEpoch, inEpoch(currentLeaderEpoch)),
    form: (context) => ({
      ...common.brokerInput(context),
      ...partitionInputs(context),
      leaderEpoch: { label: t().endedEpochLabel, start: 0, min: UNDEFINED_EPOCH },
      currentLeaderEpoch: { label: t().leaderEpochLabel, min: 0 },
    }),
  }),
] as const;

function inEpoch(leaderEpoch: number | undefined): string {
  return leaderEpoch === undefined ? '' : t().inLeaderEpoch(leaderEpoch);
}
