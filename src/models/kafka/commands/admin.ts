import * as v from 'valibot';
import { parseWholeNumber } from '../../../input/whole-number';
import { brokerInput } from '../../common/commands';
import { brokerId, whole } from '../../../input/schemas';
import { defineCommand, type FieldValues } from '../../common/command-definition';
import { kafkaCommands as t } from '../messages/kafka-commands';

const MIN_ISR = 'min.insync.replicas';
const UNCLEAN_ELECTION = 'unclean.leader.election.enable';

/** An administrator's requests to the controller. */
export const ADMIN_COMMANDS = [
  defineCommand({
    schema: v.pipe(
      v.strictObject({
        type: v.literal('alterConfig'),
        name: v.picklist([MIN_ISR, UNCLEAN_ELECTION]),
        /** 0 and 1 stand for false and true. */
        value: whole(0),
      }),
      v.forward(
        v.check(({ name, value }) => (name === MIN_ISR ? value >= 1 : value <= 1)),
        ['value'],
      ),
    ),
    name: () => t().alterConfigName,
    describe: ({ name, value }) =>
      t().alterConfig(name, String(name === MIN_ISR ? value : value !== 0)),
    form: () => ({
      name: { label: t().settingLabel, start: MIN_ISR },
      value: { label: t().valueLabel, start: 1, hint: t().valueHint, parse: parseSetting },
    }),
  }),

  defineCommand({
    schema: v.strictObject({
      type: v.literal('electLeader'),
      election: v.picklist(['preferred', 'unclean']),
    }),
    name: () => t().electLeaderName,
    describe: ({ election }) => (election === 'preferred' ? t().electPreferred : t().electUnclean),
    form: () => ({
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
  }),

  defineCommand({
    schema: v.strictObject({ type: v.literal('unregisterBroker'), broker: brokerId }),
    name: () => t().unregisterBrokerName,
    describe: ({ broker }) => t().unregisterBroker(broker),
    form: brokerInput,
  }),
] as const;

function parseSetting(text: string, { name }: FieldValues): object | string {
  if (name === UNCLEAN_ELECTION) {
    if (/^(true|1)$/i.test(text)) return { value: 1 };
    return /^(false|0)$/i.test(text) ? { value: 0 } : t().notABoolean(text);
  }
  const value = parseWholeNumber(text, { min: 1 });
  return typeof value === 'string' ? value : { value };
}
