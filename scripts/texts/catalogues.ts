/** Reads and checks the catalogues, `src/locales/LANGUAGE/NAME.json`. src/locales/README.md describes their format. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, type Token } from '@messageformat/parser';
import { printParseErrorCode, visit } from 'jsonc-parser';

export const LOCALES = 'src/locales';

export interface Message {
  readonly catalogue: string;
  readonly area: string;
  /** Such as `backTo(title)`. */
  readonly key: string;
  readonly name: string;
  /** In the order in which the code passes them. Null if the message is read and not called. */
  readonly parameters: readonly string[] | null;
  /** In ICU's syntax. */
  readonly text: string;
  readonly tokens: readonly Token[];
  /** The file and the line, for an error. */
  readonly place: string;
}

/** A mistake in a catalogue. Its message is for a translator, and needs no stack. */
export class CatalogueError extends Error {
  constructor(place: string, problem: string) {
    super(`${place}: ${problem}`);
    this.stack = this.message;
  }
}

/** What a message has in common with its translations. */
export function idOf({ catalogue, area, key }: Message): string {
  return `${catalogue}.json › ${area} › ${key}`;
}

/** Every message of a language. An empty text counts as none, because translators' tools write those. Throws CatalogueError. */
export function readMessages(
  root: string,
  code: string,
  tag: string,
  ending = '.json',
): readonly Message[] {
  const folder = join(root, LOCALES, code);
  if (!existsSync(folder))
    throw new CatalogueError('src/i18n/languages.ts', `Create the folder ${LOCALES}/${code}.`);
  return readdirSync(folder)
    .filter((file) => file.endsWith(ending))
    .toSorted()
    .flatMap((file) =>
      messagesIn(readFileSync(join(folder, file), 'utf8'), `${LOCALES}/${code}/${file}`, tag),
    );
}

/** The messages in the text of one catalogue. Throws CatalogueError. */
export function messagesIn(json: string, path: string, tag: string): readonly Message[] {
  const catalogue = path.replace(/.*\/|\.json$/g, '');
  const cardinal = new Intl.PluralRules(tag).resolvedOptions().pluralCategories;
  const messages = new Map<string, Message>();
  const at = (line: number) => `${path}:${line + 1}`;
  visit(json.replace(/^\ufeff/, ''), {
    onError(error, _offset, _length, line) {
      const problem = printParseErrorCode(error)
        .replace(/(?<=.)[A-Z]/g, ' $&')
        .toLowerCase();
      throw new CatalogueError(at(line), `This is not valid JSON: ${problem}.`);
    },
    onLiteralValue(text: unknown, _offset, _length, line, _column, pathOf) {
      const place = at(line);
      const [area, key, ...deeper] = pathOf();
      if (
        typeof text !== 'string' ||
        typeof area !== 'string' ||
        typeof key !== 'string' ||
        deeper.length > 0
      )
        throw new CatalogueError(place, 'Write a message as { "AREA": { "KEY": "text" } }.');
      if (text === '') return;
      const [, name = key, list] = /^([^\s(]+)\((.*)\)$/.exec(key) ?? [];
      const parameters = list === undefined ? null : (list.match(/\w+/g) ?? []);
      if (messages.has(`${area} ${name}`))
        throw new CatalogueError(place, `The area “${area}” already has a message “${name}”.`);
      const tokens = tokensOf(text, place, { parameters: parameters ?? [], cardinal });
      messages.set(`${area} ${name}`, {
        catalogue,
        area,
        key,
        name,
        parameters,
        text,
        tokens,
        place,
      });
    },
  });
  return [...messages.values()];
}

function tokensOf(
  text: string,
  place: string,
  { parameters, cardinal }: { parameters: readonly string[]; cardinal: Intl.LDMLPluralRule[] },
): readonly Token[] {
  let tokens: readonly Token[];
  try {
    tokens = parse(text, { cardinal });
  } catch (error) {
    throw new CatalogueError(place, `This is not a valid ICU message. ${(error as Error).message}`);
  }
  const quoted = parameters.find((name) => new RegExp(`\\{${name}[,}]`).test(literalsIn(tokens)));
  if (quoted !== undefined)
    throw new CatalogueError(
      place,
      `An apostrophe before a brace turns {${quoted}} into plain text. Write the apostrophe as ’.`,
    );
  for (const token of placeholdersIn(tokens)) {
    if (!parameters.includes(token.arg))
      throw new CatalogueError(
        place,
        `{${token.arg}} is not among the parameters in the key’s brackets. Keep their English names, and write a brace itself as '{'.`,
      );
    if ('cases' in token && !token.cases.some(({ key }) => key === 'other'))
      throw new CatalogueError(
        place,
        `The ${token.type} of {${token.arg}} needs the case “other”.`,
      );
  }
  return tokens;
}

/** The tokens that use a parameter, nested ones too, in the order of the text. */
export function placeholdersIn(
  tokens: readonly Token[],
): readonly Extract<Token, { arg: string }>[] {
  return tokens.flatMap((token) => {
    if (!('arg' in token)) return [];
    const nested = 'cases' in token ? token.cases.flatMap((each) => each.tokens) : [];
    return [token, ...placeholdersIn(nested)];
  });
}

/** The fixed words of a message, with those of every case, and a 1 in place of each value. */
export function literalsIn(tokens: readonly Token[]): string {
  const literalOf = (token: Token): string => {
    if ('cases' in token) return token.cases.map((each) => literalsIn(each.tokens)).join(' ');
    return 'value' in token ? token.value : '1';
  };
  return tokens.map(literalOf).join('');
}
