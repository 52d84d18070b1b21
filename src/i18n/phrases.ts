import type { Phrase } from '#core/phrase';
import type { Area, Messages } from './messages';

type Phrases<English extends Area> = {
  readonly [Name in keyof English]: English[Name] extends (...values: infer Values) => string
    ? (
        ...values: {
          [Place in keyof Values]: Values[Place] | (string extends Values[Place] ? Phrase : never);
        }
      ) => Phrase
    : Phrase;
};

/** The areas from which phrases can have been made, by name. */
const areas = new Map<string, () => Area>();

/** The messages of an area as phrases: `phrasesOf(t).isDown(1)` stands for `t().isDown(1)` in any language. */
export function phrasesOf<English extends Area>(messages: Messages<English>): Phrases<English> {
  const { area } = messages;
  areas.set(area, messages);
  const entries = Object.entries(messages()).map(([name, message]) => [
    name,
    typeof message === 'string'
      ? { area, name, values: [] }
      : (...values: unknown[]): Phrase => ({ area, name, values }),
  ]);
  return Object.fromEntries(entries) as Phrases<English>;
}

/** A phrase in the chosen language. Throws unless the code that made it has been loaded, as it is beside its model. */
export function textOf({ area, name, values }: Phrase): string {
  const message = areas.get(area)?.()[name];
  if (message === undefined) throw new Error(`there is no message ${area}.${name}`);
  if (typeof message === 'string') return message;
  return message(...(values.map((value) => (isPhrase(value) ? textOf(value) : value)) as never[]));
}

function isPhrase(value: unknown): value is Phrase {
  return typeof value === 'object' && value !== null && 'area' in value;
}
