import {
  definitionsOf,
  type CommandDefinition,
  type CommandsOf,
} from '../../common/command-definition';
import t from '#texts/kafka-commands';
import clientCommands from '#texts/client-commands';
import zoneCommands from '#texts/zone-commands';
import { APPLICATION_COMMANDS } from './applications';
import { ADMIN_COMMANDS } from './admin';
import { CLIENT_COMMANDS } from './clients';
import { DISK_COMMANDS } from './disks';
import { NETWORK_COMMANDS } from './network';
import { PROCESS_COMMANDS } from './processes';
import { TIME_COMMANDS } from './time';
import { ZONE_COMMANDS } from './zones';
import { LOG_DIR_COMMANDS } from './log-dirs';

/** Kafka's commands, in the order in which the page offers them. Their effects are in decide.ts. */
export const COMMAND_GROUPS = [
  { title: () => t().clientsGroup, commands: CLIENT_COMMANDS },
  { title: () => t().timeGroup, commands: TIME_COMMANDS },
  { title: () => t().processesGroup, commands: PROCESS_COMMANDS },
  { title: () => t().networkGroup, commands: NETWORK_COMMANDS },
  { title: () => zoneCommands().group, commands: ZONE_COMMANDS },
  { title: () => t().adminGroup, commands: ADMIN_COMMANDS },
  { title: () => t().disksGroup, commands: [...LOG_DIR_COMMANDS, ...DISK_COMMANDS] },
  { title: () => clientCommands().group, commands: APPLICATION_COMMANDS },
] as const;

export const definitionOf = definitionsOf(
  COMMAND_GROUPS.flatMap(({ commands }): readonly CommandDefinition[] => commands),
);

export type KafkaCommand = CommandsOf<(typeof COMMAND_GROUPS)[number]['commands'][number]>;
