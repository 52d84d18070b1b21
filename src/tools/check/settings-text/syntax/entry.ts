/** What a command, a tool's output or a log line says that a value belongs to. */
export interface Target {
  readonly scope: 'topic' | 'broker' | 'cluster' | 'node';
  readonly name: string | null;
}

/** A key with its value, in any format. Entries hold all values of a text, so none leaves `findSettings`. */
export interface Entry {
  /** The keys of the blocks around it, outermost first. An item of a list is `#` and a number. */
  readonly path: readonly string[];
  /** Empty for a plain item of a list. */
  readonly key: string;
  /** Null if the value is filled in elsewhere. */
  readonly value: string | null;
  /** Counts from 1. */
  readonly line: number;
  readonly target?: Target | undefined;
  /** The value holds only while a variable is not set, as in `${MIN_ISR:-2}`. */
  readonly isFallback?: boolean;
  /** The value is still a template’s `{{ … }}`, or its fallback. */
  readonly isPlaceholder?: boolean;
  /** In source code, a bare word is a variable. */
  readonly isCode?: boolean;
  /** A Java property with a comment after its value, which Java takes as a part of the value. */
  readonly hasComment?: boolean | undefined;
  /** It is from a complete YAML or JSON document, so its path is exact. */
  readonly isParsed?: boolean | undefined;
}

export interface Line {
  readonly number: number;
  readonly text: string;
}

export const SECRET_KEY =
  /password|passphrase|secret|jaas|token|credential|(?:store|private).?key/i;
/** A quick test for text that may name a setting, or what it belongs to. */
export const RELEVANT =
  /acks|idempot|replica|isr|unclean|roles|quorum|rack|(?:node|broker).id|version|zookeeper|topic|partitions|subnets|^name$|^value/i;
