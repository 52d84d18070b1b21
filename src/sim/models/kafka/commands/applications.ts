import * as v from 'valibot';
import type { ClientConfig } from '#sim/core/clients-view';
import { CLUSTER_COMMAND_MS_MAX, CLUSTER_TIME_MAX_MS, KEYS_MAX } from '#base/limits';
import { milliseconds, quoted, series } from '#base/i18n/words';
import { recordValue, whole } from '#base/input/schemas';
import { defineCommand, type FieldProblem } from '../../common/command-definition';
import targets from '#texts/targets';
import { recordEntries } from '../../common/target';
import { clientName, consumerEntries, producerEntries } from '../client-schemas';
import t from '#texts/client-commands';
import {
  problemText,
  resolveConsumerSettings,
  resolveProducerSettings,
  type Resolved,
} from './client-settings';
import { partitionInputs, recordInputs, topicInput } from './target-inputs';

/** How long `poll` goes on without new records unless it is told otherwise, in ms. */
export const POLL_QUIET_MS = 1_000;

/** What applications do with Kafka's Java clients. */
export const APPLICATION_COMMANDS = [
  defineCommand({
    // Creates the producer or changes it. An absent field keeps its value.
    schema: v.strictObject({ type: v.literal('configureProducer'), ...producerEntries }),
    name: () => t().configureProducerName,
    describe: ({ client, config, intervalMs, keys }) =>
      t().configureProducer(
        client,
        changesText([
          ...settingsText(config),
          ...(intervalMs === undefined ? [] : [rateText(intervalMs)]),
          ...(keys === undefined ? [] : [keysText(keys)]),
        ]),
      ),
    form: (context) => ({
      client: { label: t().producerLabel, start: 'producer' },
      config: { label: t().settingsLabel, hint: t().producerSettingsHint, parse: parseSettings },
      intervalMs: { label: t().intervalLabel, hint: t().intervalHint, max: CLUSTER_TIME_MAX_MS },
      ...topicInput(context),
      ...('topic' in topicInput(context) && {
        keys: { label: targets().keysLabel, hint: targets().keysHint, parse: parseKeys },
      }),
    }),
    checkForm: ({ config = {} }) => formProblem(resolveProducerSettings(config)),
  }),

  defineCommand({
    // Makes a producer send one record with its own settings, so the record is retried. Without a key or a partition,
    // the producer stays with one partition for batch.size bytes.
    schema: v.strictObject({
      type: v.literal('send'),
      client: clientName,
      /** Absent: the next of a, b, c and so on. */
      value: v.exactOptional(recordValue),
      ...recordEntries,
    }),
    scope: 'partitions',
    name: () => t().sendName,
    describe: ({ client, value }) =>
      value === undefined ? t().sendNext(client) : t().send(client, quoted([value])),
    form: (context) => ({
      client: { label: t().producerLabel, start: 'producer' },
      value: { label: t().valueLabel, parse: (value) => (value === '' ? {} : { value }) },
      ...recordInputs(context, targets().chosenPartitionHint),
    }),
    icon: () => 'send',
  }),

  defineCommand({
    // Creates the consumer or changes it. An absent field keeps its value. A consumer reads one partition, at first
    // partition 0, and loses its position when it is given another.
    schema: v.strictObject({ type: v.literal('configureConsumer'), ...consumerEntries }),
    scope: 'partitions',
    name: () => t().configureConsumerName,
    describe: ({ client, config, polling }) =>
      t().configureConsumer(
        client,
        changesText([
          ...settingsText(config),
          ...(polling === undefined ? [] : [polling ? t().pollsContinuously : t().pollsOnCommand]),
        ]),
      ),
    form: (context) => ({
      client: { label: t().consumerLabel, start: 'consumer' },
      config: { label: t().settingsLabel, hint: t().consumerSettingsHint, parse: parseSettings },
      polling: {
        label: t().pollingLabel,
        start: 'true',
        choices: [
          { value: 'true', label: t().pollsContinuously },
          { value: 'false', label: t().pollsOnCommand },
        ],
        parse: (choice) => (choice === '' ? {} : { polling: choice === 'true' }),
      },
      ...partitionInputs(context, t().consumerPartitionHint),
    }),
    checkForm: ({ config = {} }) => formProblem(resolveConsumerSettings(config)),
  }),

  defineCommand({
    // The application polls while the clock runs, until poll() throws or has returned nothing for `quietMs` (1,000).
    schema: v.strictObject({
      type: v.literal('poll'),
      client: clientName,
      quietMs: v.exactOptional(whole(1, CLUSTER_COMMAND_MS_MAX)),
    }),
    name: () => t().pollName,
    describe: ({ client, quietMs = POLL_QUIET_MS }) => t().poll(client, milliseconds(quietMs)),
    form: () => ({
      client: { label: t().consumerLabel, start: 'consumer' },
      quietMs: { label: t().quietLabel, start: POLL_QUIET_MS },
    }),
  }),

  defineCommand({
    // Sets a consumer's position.
    schema: v.strictObject({ type: v.literal('seek'), client: clientName, offset: whole(0) }),
    name: () => t().seekName,
    describe: ({ client, offset }) => t().seek(client, offset),
    form: () => ({
      client: { label: t().consumerLabel, start: 'consumer' },
      offset: { label: t().offsetLabel, start: 0 },
    }),
  }),
] as const;

/** The settings as `name=value`. */
export function settingsText(config: ClientConfig | undefined): readonly string[] {
  return Object.entries(config ?? {}).map(([name, value]) => `${name}=${String(value)}`);
}

export function rateText(intervalMs: number): string {
  return intervalMs === 0 ? t().sendsOnCommand : t().sendsEvery(milliseconds(intervalMs));
}

export function keysText(keys: readonly string[]): string {
  return keys.length === 0 ? t().withoutKeys : t().withKeys(quoted(keys));
}

function parseKeys(text: string): object | string {
  const keys = text
    .split(/[,，]/)
    .map((key) => key.trim())
    .filter(Boolean);
  if (keys.length > KEYS_MAX) return targets().tooManyKeys(KEYS_MAX);
  return text === '' ? {} : { keys };
}

function changesText(changes: readonly string[]): string {
  return changes.length === 0 ? t().noChanges : series(changes);
}

function parseSettings(text: string): object | string {
  if (text === '') return {};
  const pairs = text.split(',').map((pair) => pair.split('=').map((part) => part.trim()));
  if (pairs.some((pair) => pair.length !== 2)) return t().settingsMalformed;
  return { config: Object.fromEntries(pairs) as ClientConfig };
}

function formProblem(resolved: Resolved<unknown>): FieldProblem | null {
  return 'problem' in resolved ? { field: 'config', reason: problemText(resolved.problem) } : null;
}
