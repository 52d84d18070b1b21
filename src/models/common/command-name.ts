import { commandNames } from './messages/command-names';
import type { CommandType } from '../../core/command';

/** A command's short name, for beats and the palette. */
export function commandName(type: CommandType): string {
  return commandNames()[type];
}
