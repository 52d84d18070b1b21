// Which keys of a document count, by the section that they are in:
//
//   kafka:                      the brokers' section: its keys count
//   cruiseControl:              another program in the table: its keys say nothing
//   spare: { enabled: false }   turned off: its keys say nothing
//   auditor:                    not in the table: beside the brokers' section, its keys only raise a doubt

import { SECTIONS } from '../products';
import { kafkaKey } from '../syntax/assignments';
import type { Field } from '../syntax/fields';

/** The fields of each part, without the blocks that are turned off. As in Helm, a key's last value wins. */
export function withoutDisabled(parts: readonly (readonly Field[])[]): Field[][] {
  // Spring's Kafka settings have no such switch.
  const switches = parts
    .flat()
    .filter(({ name }) =>
      /^(?!spring\.).*(?:\.enabled|(?:broker|controller)\.replica\.count)$/.test(name),
    )
    .filter(({ key, isCode }) => /^(?:enabled|replicaCount)$/.test(key) && !isCode);
  const off = new Set(
    [...new Map(switches.map((field) => [field.name, field])).values()]
      .filter(({ value, isFallback }) => !isFallback && (value === 'false' || value === '0'))
      .map(({ path }) => path.join()),
  );
  const counts = ({ path, key }: Field) => {
    let block = '';
    // The switch itself can say something, as `persistence.enabled` does.
    return (key === 'enabled' ? path.slice(0, -1) : path).every(
      (step) => !off.has((block += block === '' ? step : `,${step}`)),
    );
  };
  return parts.map((fields) => fields.filter(counts));
}

/** The innermost section decides, but a topic may be named after any program. */
export function isOfOtherProgram({ name, target }: Field): boolean {
  const [before = '', ...rest] = name.split(SECTIONS.others);
  const inner = rest.at(-1);
  if (inner === undefined || target !== undefined) return false;
  return !/\btopics?\b/.test(before) && !/kafka|broker|\btopics\b/.test(inner);
}

/** Whether the table gives a section to the brokers. The top level is theirs too. */
export function isOfBrokers(path: readonly string[]): boolean {
  const words = path.map(lastWord);
  const index = words.findLastIndex(Boolean);
  return (
    index < 0 ||
    path.some((step) => /server.?properties$/i.test(step)) ||
    SECTIONS.brokers.test(words[index] ?? '') ||
    [words[index], words[index - 1]].some((word = '') => SECTIONS.collections.test(word))
  );
}

/** Tells the fields in unknown sections, if a document shows that the brokers' settings are elsewhere. */
export function unplacedIn(fields: readonly Field[]): (field: Field) => boolean {
  const sections = new Set(fields.flatMap(({ path }) => (path[0] === 'spring' ? [] : path)));
  const showsBrokers =
    [...sections].some((step) => SECTIONS.brokers.test(lastWord(step) ?? '')) ||
    fields.some(({ key, value }) => key === 'kind' && /^Kafka(?:Cluster)?$/.test(value ?? ''));
  return ({ path, word, isParsed }) =>
    showsBrokers && isParsed === true && !word.includes('kafka') && !isOfBrokers(path);
}

function lastWord(step: string): string | undefined {
  return kafkaKey(step)
    .split(/\W/)
    .findLast((word) => !SECTIONS.neutral.test(word));
}
