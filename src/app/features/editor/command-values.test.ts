import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { FormContext } from '#models/common/command-definition';
import { offeredCommand, offeredTypes } from '#models/index';
import { commandFrom, fieldsOf } from '../sandbox/command-form';
import { formValuesOf, mergeCommands } from './command-values';

const context = { produced: 0, view: { nowMs: 0, messages: [], timers: [], brokers: [] } };

test('a command whose form is submitted unchanged stays the same', () => {
  const commands = scenarios.flatMap(({ modelId, steps }) =>
    steps.map(({ command }) => ({ modelId, command })),
  );
  let compared = 0;
  for (const { modelId, command } of commands) {
    if (!offeredTypes(modelId).includes(command.type)) continue;
    const editing = { ...context, original: command };
    const values = formValuesOf(modelId, command, editing);
    const result = commandFrom(offeredCommand(modelId, command.type), values, editing);
    // Forms reject some commands that scenarios give on purpose, such as setting the clock back.
    if ('problem' in result) continue;
    expect(mergeCommands(command, result.command, values)).toEqual(command);
    compared += 1;
  }
  expect(compared).toBeGreaterThan(0.95 * commands.length);
});

test('the form keeps the event that a command waits for, and offers it to no other command', () => {
  const until = { kind: 'truncation', broker: 3 } as const;
  const original = { type: 'runUntil', until, limitMs: 500 } as const;
  const definition = offeredCommand('kafka', 'runUntil');
  const editing = { ...context, original };
  const values = formValuesOf('kafka', original, editing);
  const submitted = (changes: Record<string, string>) =>
    commandFrom(definition, { ...values, ...changes }, editing);
  expect(submitted({ limitMs: '900' })).toEqual({ command: { ...original, limitMs: 900 } });
  expect(submitted({ 'until.kind': 'time', 'until.atMs': '7' })).toEqual({
    command: { ...original, until: { kind: 'time', atMs: 7 } },
  });
  const choices = (of: FormContext) => fieldsOf(definition, of)[0]?.choices ?? [];
  expect(choices(context)).toHaveLength(5);
  expect(choices(editing)).toEqual([
    ...choices(context),
    { value: 'truncation', label: 'truncation 3 (as in the file)' },
  ]);
});
