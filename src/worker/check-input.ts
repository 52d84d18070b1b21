import * as v from 'valibot';
import type { Command } from '../core/command';
import type { ClusterConfig } from '../core/config';
import { RUN_STEPS_MAX, TITLE_LENGTH_MAX } from '../core/limits';
import { text } from '../input/schemas';
import { validate, type Schema } from '../input/validate';
import { ALL_COMMANDS, modelOf, MODELS } from '../models';

/** Validates what enters from the page, a file or the store against the models' schemas. */

/** Reports a command whose type no model has. */
const unknownCommand = v.object({ type: v.picklist([...ALL_COMMANDS.keys()]) });

/**
 * A command of any model: a run may hold another model's command, and then says that it does not apply. The schema is
 * looked up by type, because a variant builds an error for each alternative that it tries, and runs are long.
 */
const command = v.lazy((input) => {
  const type = (input as Partial<Command> | null | undefined)?.type ?? '';
  return ALL_COMMANDS.get(type)?.schema ?? unknownCommand;
}) as Schema<Command>;

export const commandList: Schema<Command[]> = v.pipe(v.array(command), v.maxLength(RUN_STEPS_MAX));

/** The schema for the `config` of an object with a `modelId`. An unknown model is reported when the run is replayed. */
export function configSchemaFor(run: unknown): Schema<ClusterConfig> {
  const modelId = (run as { modelId?: unknown } | null | undefined)?.modelId;
  return MODELS.find(({ id }) => id === modelId)?.configSchema ?? v.any();
}

export const runTitle = text(TITLE_LENGTH_MAX, 1);

/** Throws InputError; `path` names the command in it. */
export function checkCommand(value: unknown, path: string): Command {
  return validate(command, value, path);
}

/** Throws InputError. */
export function checkConfig(modelId: string, value: unknown): ClusterConfig {
  return validate(modelOf(modelId).configSchema, value, 'config');
}

/** A title without the spaces around it. Throws InputError. */
export function checkTitle(value: unknown): string {
  return validate(runTitle, typeof value === 'string' ? value.trim() : value, 'title');
}
