import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { offeredCommand, offeredTypes } from '#models/index';
import { commandFrom } from '../sandbox/command-form';
import { formValuesOf, mergeCommands } from './command-values';

const context = { produced: 0, view: { nowMs: 0, messages: [], timers: [], brokers: [] } };

test('a command whose form is submitted unchanged stays the same', () => {
  const commands = scenarios.flatMap(({ modelId, steps }) =>
    steps.map(({ command }) => ({ modelId, command })),
  );
  let compared = 0;
  for (const { modelId, command } of commands) {
    if (!offeredTypes(modelId).includes(command.type)) continue;
    const values = formValuesOf(modelId, command, context);
    const result = commandFrom(offeredCommand(modelId, command.type), values, context);
    // Forms reject some commands that scenarios give on purpose, such as setting the clock back.
    if ('problem' in result) continue;
    expect(mergeCommands(command, result.command, values)).toEqual(command);
    compared += 1;
  }
  expect(compared).toBeGreaterThan(0.95 * commands.length);
});
