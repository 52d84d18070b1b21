import type { Command } from '#core/command';
import { offeredCommand } from '#models/index';
import type { FieldValues, FormContext } from '#models/common/command-definition';
import { BYTES_PER_MB } from '#models/kafka/commands/admin';

/** What a command's form must hold in order to produce that command. */
export function formValuesOf(modelId: string, command: Command, context: FormContext): FieldValues {
  const form = offeredCommand(modelId, command.type).form?.(context) ?? {};
  const values = Object.entries(form).map(([name, hints]): [string, string] => {
    const value = name
      .split('.')
      .reduce<unknown>((outer, key) => Reflect.get(Object(outer), key), command);
    return [name, typeof value === 'number' ? String(value - (hints?.origin ?? 0)) : textOf(value)];
  });
  return { ...Object.fromEntries(values), ...specialValues(command) };
}

/** The command from a form, with the original's fields that the form has no input for or shows as empty. */
export function mergeCommands(original: Command, changed: Command, form: FieldValues): Command {
  const inputs = Object.keys(form).map((name) => name.split('.')[0]);
  // `stopAfter` counts the events of the original's last ms, so it only applies to the same duration.
  const isStale = (name: string): boolean =>
    name === 'stopAfter' && Reflect.get(original, 'ms') !== Reflect.get(changed, 'ms');
  const kept = Object.entries(original).filter(
    ([name, value]) => (value === null || !inputs.includes(name)) && !isStale(name),
  );
  // A form returns a client's settings as text, so unchanged ones keep their numbers and booleans.
  const unchanged = Object.entries(original).filter(
    ([name, value]) =>
      name === 'config' && name in changed && textOf(value) === textOf(Reflect.get(changed, name)),
  );
  return { ...Object.fromEntries(kept), ...changed, ...Object.fromEntries(unchanged) };
}

function textOf(value: unknown): string {
  if (typeof value === 'string' || typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return value.join(', ');
  return Object.entries(value ?? {})
    .map((pair) => pair.join('='))
    .join(', ');
}

/** One input of `setTimer` stands for two fields, and a throttle is typed in another unit. */
function specialValues(command: Command): FieldValues {
  if (command.type === 'reassign' && command.throttle !== undefined)
    return { throttle: String(command.throttle / BYTES_PER_MB) };
  return command.type === 'setTimer' ? { timer: `${command.node}/${command.timer}` } : {};
}
