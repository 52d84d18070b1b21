// text ─► parts ─► entries ─► fields ─► units ─► nodes, topics and producers
//         syntax/                       owners/

import type { Finding, Owner } from './facts';
import { emptyDirOf, generalStatements, spreadOf } from './owners/general';
import { nodesOf, platformNodes, runsKafka } from './owners/nodes';
import { placementsOf } from './owners/placement';
import { producersOf } from './owners/producers';
import { withoutDisabled } from './owners/sections';
import { skippedOf } from './owners/skipped';
import { topicsOf } from './owners/topics';
import { unitsOf, type Unit } from './owners/units';
import { PRODUCTS } from './products';
import { Documents } from './syntax/documents';
import { fieldsOf, type Field } from './syntax/fields';
import { statementsOf } from './syntax/lines';
import { partsOf, type Part } from './syntax/parts';
import { SETTINGS_LIMITS } from './limits';

export type { Finding } from './facts';

/** All that a text says about the checked settings. Of its other keys, only the names are kept. */
export function findSettings(text: string, file: string | null = null): Finding[] {
  try {
    return ownersIn(text, file).map((owner) => ({ ...owner, file }));
  } catch (error) {
    // A parser that overflows the stack throws one of these too. Half a reading could miss the least safe value.
    if (!(error instanceof Error && /^(?:Range|Internal)Error$/.test(error.name))) throw error;
    return [{ scope: 'unreadable', file, line: 1, statements: [] }];
  }
}

function ownersIn(text: string, file: string | null): Owner[] {
  const parts = partsOf(text, file);
  if (parts.length > SETTINGS_LIMITS.units) throw new RangeError('too many parts');
  const documents = new Documents();
  const entries = parts.map(({ lines }) => documents.entriesOf(lines));
  if (entries.flat().length > SETTINGS_LIMITS.keys) throw new RangeError('too many keys');
  const fields = withoutDisabled(fieldsOf(entries));
  const units = fields.map(unitsOf);
  if (units.flat().length > SETTINGS_LIMITS.units) throw new RangeError('too many containers');
  const unread = new Set(fields.flat());
  const owners = parts.flatMap((part, index) => ownersOfPart(part, units[index] ?? [], unread));
  return [...owners, skippedOf(units.flat(), unread, owners)];
}

function ownersOfPart(part: Part, units: readonly Unit[], unread: Set<Field>): Owner[] {
  const code = statementsOf(part.lines);
  const platform = PRODUCTS.platforms.find(({ mark }) => code.some(({ text }) => mark.test(text)));
  const context = {
    isClient: /\b(?:Producer|Consumer|AdminClient|Streams)Config values:/.test(code[0]?.text ?? ''),
    isManaged: platform?.hasZones === true,
  };
  const files = units.filter(({ label, isContainer }) => !isContainer && !label.includes('.'));
  // acks in a broker's own configuration reaches no producer.
  const applications = units.filter((unit) =>
    unit.isContainer ? !runsKafka(unit) : unit.label.includes('.'),
  );
  const owners = [
    ...units.flatMap((unit): Owner[] => [
      {
        scope: 'general',
        line: unit.line,
        product: platform?.name,
        statements: generalStatements(unit, context, unread),
      },
      ...topicsOf(unit, unread),
      ...nodesOf(unit, part.name, unread),
    ]),
    ...emptyDirOf(units, code),
    ...placementsOf(part.lines),
    ...platformNodes(platform, code),
    ...producersOf(
      // Properties and code that were pasted beside a Kafka resource are outside its brokers' settings.
      files.flatMap(({ fields, kind }) =>
        fields.filter(
          ({ path }) => kind !== 'Kafka' || !path.some((step) => step.startsWith('config')),
        ),
      ),
      code,
      unread,
    ),
    ...applications.flatMap(({ fields }) => producersOf(fields, [], unread)),
  ];
  return [
    ...owners,
    ...spreadOf(
      units.flatMap(({ fields }) => fields),
      owners,
    ),
  ];
}
