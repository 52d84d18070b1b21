import { chosen, nameIn } from '#i18n/messages';
import type { Operand, Why } from '#core/why';

/** English labels for operand names that are too terse to show. Events keep the names that the rules give them. */
const LABELS: Readonly<Record<string, string>> = {
  'HW in the reply': 'HW in the response',
  'LEO of the leader': 'leader LEO',
  'HW of the leader': 'leader HW',
  budget: 'fetch size limit',
  cap: 'maximum lag',
  'cut at': 'truncation offset',
  'end at the leader': 'epoch end offset on the leader',
  'end of its last epoch': 'end offset of its last epoch',
  'epoch in the clean-shutdown file': 'epoch in the clean-shutdown marker',
  'epoch of the answer': 'epoch in the response',
  'its registration': 'registered broker epoch',
  'largest own epoch up to it': 'closest local epoch',
  'leader epoch of the answer': 'leader epoch in the response',
  least: 'minimum',
  metadata: 'latest metadata offset',
  'metadata it has': 'applied metadata offset',
  'neither fenced nor stopping': 'not fenced or shutting down',
  'newest own epoch': 'latest local epoch',
  'not stopping': 'not shutting down',
  'own end of that epoch': 'local end offset of that epoch',
};

/** The label of a compared number, or of a word used as a value, in the chosen language. */
export function operandName(name: string): string {
  return chosen().language === 'en' ? (LABELS[name] ?? name) : nameIn('compared', name);
}

function localized({ name, value }: Operand): Operand {
  return {
    name: operandName(name),
    value: typeof value === 'string' ? operandName(value) : value,
  };
}

/** A reason with its names and words in the language chosen. */
export function localizeWhy({ rule, compared: rows }: Why, startMs = 0): Why {
  // Rules compare model time, but people read the timeline's clock, which starts at `startMs`.
  const shown = ({ name, value }: Operand): Operand =>
    localized({
      name,
      value: isTimestamp(name) && typeof value === 'number' ? value - startMs : value,
    });
  return {
    rule,
    compared: rows.map((row) => ({ ...row, left: shown(row.left), right: shown(row.right) })),
  };
}

function isTimestamp(name: string): boolean {
  return name === 'now' || name === 'deadline';
}
