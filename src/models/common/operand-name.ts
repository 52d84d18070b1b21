import { nameIn } from '../../i18n/messages';
import type { Operand, Why } from '../../core/why';

/** A name of a number that was compared, or a word that stands for one, in the language chosen. */
export function operandName(name: string): string {
  return nameIn('compared', name);
}

function told({ name, value }: Operand): Operand {
  return {
    name: operandName(name),
    value: typeof value === 'string' ? operandName(value) : value,
  };
}

/** A reason with its names and words in the language chosen. */
export function localizeWhy({ rule, compared: rows }: Why, startMs = 0): Why {
  // Rules compare model time, but people read the timeline's clock, which starts at `startMs`.
  const shown = ({ name, value }: Operand): Operand =>
    told({ name, value: isTimestamp(name) && typeof value === 'number' ? value - startMs : value });
  return {
    rule,
    compared: rows.map((row) => ({ ...row, left: shown(row.left), right: shown(row.right) })),
  };
}

function isTimestamp(name: string): boolean {
  return name === 'now' || name === 'deadline';
}
