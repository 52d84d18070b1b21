// Fragments, templates, logs and source code are read line by line. Indentation shows what a line belongs to.

import { assignmentsIn } from './assignments';
import { RELEVANT, SECRET_KEY, type Entry, type Line } from './entry';
import { phrasesIn } from './phrases';
import { Targets } from './targets';
import { SETTINGS_LIMITS } from '../limits';

const COMMENT = /^\s*(?:[#!;]|\/\/)/;
const FIRST_KEY = /^[\s"'-]*(?:export )?(\w[\w.-]{0,200})["']?\s*[=:]/;
/** A key followed by nothing, an anchor, a bracket or the mark of a multi-line string. */
const YAML_BLOCK = /^["']?([%\w./-]{1,200})["']?:(?: +(?:&\S+|[|>][+-]?|[{[]))?$/;
const TERRAFORM_BLOCK = /^(?:resource|module|(?=variable))\s*("?[\w-]+"?(?: +"[\w-]+")?) *\{/;
const CODE_BLOCK = /([\w.-]*)["']?[ =:>]*[{[(]+$/;
const CODE = /[,;)}]$|:=|\w\(/;
/** A key that a value follows in a syntax that may be unknown. */
const MENTION =
  /(min.insync.replicas|unclean.leader.election.enable|default.replication.factor|\backs)\W{1,6}(?:\w{1,8}\W{1,4})?(?:\d|all|true|false)\b/gi;
/** A call whose arguments, which may have no names, go on in the next lines. */
const OPEN_TOPIC = /\bNewTopic\([^()]{0,200}$/;
const TOPIC_CALL = /\b(?:new )?NewTopic(?:::new)?\(|\bTopicBuilder ?\.name\(/g;
const HELM = /\bhelm (?:install|upgrade) /;
const JOINED_MAX = 200;

/** Without comments, and with each continued line joined to its start. */
export function statementsOf(lines: readonly Line[]): Line[] {
  const groups: { number: number; pieces: string[] }[] = [];
  let isInComment = false;
  for (const { number, text: raw } of lines) {
    const isComment: boolean = isInComment || /^\s*\/\*/.test(raw);
    isInComment = isComment && !raw.includes('*/');
    if (isInComment || COMMENT.test(raw)) continue;
    const code = isComment
      ? raw.slice(raw.indexOf('*/') + 2)
      : raw.replace(/^\t{1,20}/, (tabs) => '    '.repeat(tabs.length));
    const text = code.replace(/(?<=[\s;,])(?:#|\/\/).*|\/\* .{0,200}?\*\//g, '').trimEnd();
    if (text === '') continue;
    const pieces = groups.at(-1)?.pieces ?? [];
    const last = pieces.at(-1) ?? '';
    const continues =
      /(?:\\|_CONFIG,)$/.test(last) ||
      /^\s+(?:\.\w+\(|--\w)/.test(text) ||
      (/[,(]$/.test(last) && OPEN_TOPIC.test(pieces[0] ?? ''));
    if (continues && last !== '' && pieces.length < JOINED_MAX) pieces.push(text.trimStart());
    else groups.push({ number, pieces: [text] });
  }
  return groups.flatMap(({ number, pieces }) =>
    pieces
      .map((piece) => piece.replace(/\\$/, ''))
      .join(' ')
      // Each command, and each topic of an output whose lines were joined, has its own target.
      .split(
        / && |(?<=\S\s{1,4})(?=Topic: ?[\w.-]+\s+(?:TopicId|Partition)|[\w/.]{0,60}kafka-(?:topics|configs))/,
      )
      .flatMap(topicCalls)
      .map((text) => ({ number, text })),
  );
}

/** Cuts a statement before each further topic that it creates. The pieces keep its indentation. */
function topicCalls(text: string): string[] {
  const starts = Array.from(text.matchAll(TOPIC_CALL), ({ index }) => index).slice(1);
  const indent = ' '.repeat(Math.min(200, Math.max(0, text.search(/\S/))));
  return [0, ...starts].map(
    (start, at) => (at === 0 ? '' : indent) + text.slice(start, starts[at]),
  );
}

export function lineEntries(lines: readonly Line[], outer: readonly string[] = []): Entry[] {
  const blocks = new Blocks(outer);
  const targets = new Targets();
  const entries: Entry[] = [];
  let secretIndent = Infinity;
  for (const [index, { number: line, text: whole }] of statementsOf(lines).entries()) {
    if (entries.length > SETTINGS_LIMITS.keys) throw new RangeError('too many keys');
    const indent = whole.search(/\S/);
    if (indent < 0 || indent > secretIndent) continue;
    secretIndent = Infinity;
    const { path, body, isItem, opens } = blocks.next(whole, indent, index);
    const first = FIRST_KEY.exec(body)?.[1] ?? '';
    if (SECRET_KEY.test(first) && !RELEVANT.test(first)) {
      if (/[|>][+-]?$/.test(body)) secretIndent = indent;
      const mentions = mentionsIn(body, ['acks']).map(({ key }) => key);
      for (const key of [first, ...mentions]) entries.push({ path, key, value: null, line });
      continue;
    }
    const target = targets.next(whole);
    const text = body.replace(/\ssynonyms=\{.*/, '');
    const isCode = CODE.test(text);
    const phrases = phrasesIn(text);
    const isHelm = HELM.test(text);
    const assignments = opens
      ? []
      : assignmentsIn(
          text,
          (key, start) =>
            (key === first && start < 9) ||
            RELEVANT.test(key) ||
            /retries/i.test(key) ||
            key === 'default' ||
            (isHelm && key.includes('.')),
        );
    const mentions = mentionsIn(
      text,
      assignments.map(({ key }) => key),
    );
    for (const { key, value } of [...assignments, ...phrases, ...mentions])
      entries.push({
        path,
        key,
        value: key === 'image' ? text.replace(/^\S+\s[\s=]*|["',]/g, '') : value,
        line,
        target,
        isCode,
      });
    const isPlainItem = (isItem || /^[\w."[\]-]+,?$/.test(text)) && /\w/.test(text);
    if (assignments.length === 0 && !opens && isPlainItem)
      entries.push({ path, key: '', value: text.replace(/["',]/g, ''), line, target });
  }
  return entries;
}

/** Keys that seem to be set but were not read. They become similar keys, so that their settings are uncertain. */
function mentionsIn(text: string, read: readonly string[]): { key: string; value: null }[] {
  if (/\bvalue["']?:/.test(text)) return [];
  const keys = new Set(Array.from(text.matchAll(MENTION), ([, key = '']) => key.toLowerCase()));
  return [...keys]
    .filter((key) => !read.some((each) => each.toLowerCase().includes(key)))
    .map((key) => ({ key: `${key} mentioned`, value: null }));
}

class Blocks {
  private readonly open: { indent: number; path: readonly string[] }[] = [];

  constructor(private readonly outer: readonly string[]) {}

  next(text: string, indent: number, index: number) {
    const dash = /^- +/.exec(text.slice(indent))?.[0] ?? '';
    const body = text.slice(indent + dash.length);
    // A list's dashes may be in the column of its key.
    const depth = dash === '' ? indent : indent + 0.5;
    while ((this.open.at(-1)?.indent ?? -1) >= depth) this.open.pop();
    if (dash !== '' || body.startsWith('{')) this.push(depth, [`#${index}`]);
    const terraform = TERRAFORM_BLOCK.exec(body)?.[1]?.match(/[\w-]+/g);
    if (terraform) this.push(depth, terraform);
    const { path } = this;
    const key = YAML_BLOCK.exec(body)?.[1];
    const code =
      /[{[(]$/.test(body) && !terraform ? CODE_BLOCK.exec(body.slice(-60))?.[1] : undefined;
    if (key !== undefined) this.push(indent + dash.length, [key]);
    else if (code) this.push(depth, [code, `#${index}`]);
    return {
      path,
      body,
      isItem: dash !== '',
      opens: key !== undefined || /^\S+ *= *[[{]$/.test(body),
    };
  }

  private get path(): readonly string[] {
    return this.open.at(-1)?.path ?? this.outer;
  }

  private push(indent: number, keys: readonly string[]): void {
    if (this.path.length < SETTINGS_LIMITS.depth)
      this.open.push({ indent, path: [...this.path, ...keys] });
  }
}
