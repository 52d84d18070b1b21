// Pasted text is rarely a valid document: it is a fragment, a template, or several formats in a row. It is therefore
// read line by line, with just enough structure to know what a line belongs to.

/** Where a value was set, from the weakest to the strongest. A `hint` only suggests a value. */
export const LEVELS = ['hint', 'static', 'cluster', 'broker', 'topic'] as const;
export type Level = (typeof LEVELS)[number];

export interface Line {
  /** Counts from 1. */
  readonly number: number;
  readonly text: string;
  /** The keys of the YAML or JSON blocks around the line, outermost first. */
  readonly path: readonly string[];
  /** The `kind` of the Kubernetes resource. */
  readonly kind: string | null;
  readonly level: Level;
  /** The file, service or topic that the line describes. Within one owner, the last value wins. */
  readonly owner: string;
  /** Whether the line follows a client's configuration in a log, where "Kafka version" is the client's. */
  readonly isClientLog: boolean;
}

const COLOUR = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, 'g');
/** What `docker compose logs` and `kubectl logs --prefix` put before a line. */
const CONTAINER_PREFIX = /^(?:[\w.-]+ +\| |\[pod\/[^\]]+\] )/;
const COMMENT = /^\s*(?:[#!;]|\/\/)/;
const SECRET =
  /^[\s"'-]*(?:export )?(?:\w[\w.-]{0,120})?(?:password|secret|jaas|token|credential)[\w.-]*["']?\s*[=:]/i;
const BLOCK_KEY = /^(\s*(?:- +)*)["']?([\w./-]+)["']?:(?:\s+(.*))?$/;
/** What follows the key of a block: nothing, an anchor, a bracket or the mark of a multi-line string. */
const OPENS_BLOCK = /^(?:&\S+|[|>][+-]?|[{[])?$/;
const NEW_TEXT = /^(?:---|```|\$ |==> )/;
const NODE_ID = /^(node|broker)\.id\s*=/;
const LOGGED_CONFIG = /\b(\w+)Config values:/;
const CONFIGS_HEADER = /\bconfigs for (topic|brokers in the cluster|broker)\b ?'?([\w.-]*)/i;
const TOPIC_NAME =
  /\bTopic: ?([\w.-]+)|--topic[ =]([\w.-]+)|\btopic ([\w.-]+) with new configuration|\bCreated log for partition ([\w.-]+)-\d+ /;
const SYNONYM_LEVELS: Readonly<Record<string, Level>> = {
  DYNAMIC_TOPIC: 'topic',
  DYNAMIC_BROKER: 'broker',
  DYNAMIC_DEFAULT_BROKER: 'cluster',
  STATIC_BROKER: 'static',
  DEFAULT: 'hint',
};

/** The lines of a text, without comments, secrets, and what describes Kafka's internal topics. */
export function linesOf(text: string): Line[] {
  const context = new Context();
  return text.split(/\r\n?|\n/).flatMap((raw, index) => {
    const clean = raw
      .replace(COLOUR, '')
      .replace(/[\ufeff\u200b]/g, '')
      .replace(/[\u00a0\u3000]/g, ' ')
      .replace(/[“”‘’]/g, '"')
      .replace(CONTAINER_PREFIX, '');
    if (COMMENT.test(clean) || SECRET.test(clean)) return [];
    const line = context.read(clean.replace(/\s#.*/, '').trimEnd(), index + 1);
    return line.text === '' || line.owner.startsWith('topic __') ? [] : [line];
  });
}

/** What the lines so far say about the next one. */
class Context {
  private section = 0;
  private blocks: { readonly indent: number; readonly key: string }[] = [];
  private kind: string | null = null;
  private idsSeen = new Set<string>();
  /** The entity that `kafka-configs` is describing. */
  private entity: Pick<Line, 'level' | 'owner'> | null = null;
  private isClientLog = false;

  read(text: string, number: number): Line {
    this.followSections(text);
    const path = this.followBlocks(text);
    const { kind, isClientLog } = this;
    const withoutSynonyms = text.replace(/\ssynonyms=\{.*/, '');
    return { number, text: withoutSynonyms, path, kind, isClientLog, ...this.scope(text, path) };
  }

  private startSection(): void {
    this.section += 1;
    this.idsSeen.clear();
    this.entity = null;
  }

  private followSections(text: string): void {
    const logged = LOGGED_CONFIG.exec(text)?.[1];
    if (logged === 'Kafka') this.isClientLog = false;
    else if (/^(?:Producer|Consumer|AdminClient)$/.test(logged ?? '')) this.isClientLog = true;
    if (NEW_TEXT.test(text)) this.kind = null;
    const id = NODE_ID.exec(text)?.[1];
    if (logged !== undefined || NEW_TEXT.test(text) || this.idsSeen.has(id ?? ''))
      this.startSection();
    if (id !== undefined) this.idsSeen.add(id);

    const [, type, name = ''] = CONFIGS_HEADER.exec(text) ?? [];
    if (type !== undefined) {
      const level = type === 'topic' || type === 'broker' ? type : 'cluster';
      this.entity = { level, owner: `${level} ${name}` };
    } else if (!/^\s|\ssensitive=/.test(text)) this.entity = null;
  }

  private followBlocks(text: string): string[] {
    if (text === '') return [];
    const [, before, key, value = ''] = BLOCK_KEY.exec(text) ?? [];
    const indent = (before ?? /^\s*(?:- +)*/.exec(text)?.[0] ?? '').length;
    this.blocks = this.blocks.filter((block) => block.indent < indent);
    const path = this.blocks.map((block) => block.key);
    if (key !== undefined && OPENS_BLOCK.test(value)) this.blocks.push({ indent, key });
    if (key === 'kind' && path.every((part) => part === 'items')) {
      this.kind = value.replace(/\W/g, '');
      this.startSection();
    } else if (path.at(-1) === 'topics' && /^\s*- /.test(text)) this.startSection();
    return path;
  }

  private scope(text: string, path: readonly string[]): Pick<Line, 'level' | 'owner'> {
    const topic = TOPIC_NAME.exec(text)?.slice(1).find(Boolean);
    if (topic !== undefined) return { level: 'topic', owner: `topic ${topic}` };
    const source = SYNONYM_LEVELS[/\ssynonyms=\{(\w+)_CONFIG:/.exec(text)?.[1] ?? ''];
    // A topic's description shows the value in force, wherever it was set.
    if (this.entity?.level === 'topic') return this.entity;
    if (this.entity !== null) return { ...this.entity, level: source ?? this.entity.level };
    const owner = [this.section, ...path.slice(0, 2)].join('/');
    if (source !== undefined) return { level: source, owner };
    if (/Updating cluster configuration|--entity-default/.test(text))
      return { level: 'cluster', owner: 'cluster ' };
    if (/Updating broker \d+ with new configuration|--entity-type brokers/.test(text))
      return { level: 'broker', owner };
    const isTopic =
      this.kind === 'KafkaTopic' || path.includes('topics') || /--(?:add-)?config /.test(text);
    return { level: isTopic ? 'topic' : 'static', owner };
  }
}
