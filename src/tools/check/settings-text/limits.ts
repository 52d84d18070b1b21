/** What keeps time and memory bounded for any text of settings. Each number counts for one file or pasted text. */
export const SETTINGS_LIMITS = {
  /**
   * Bytes of a file, or characters of a pasted text, in the page, whose own thread a whole log would block. `isrscope
   * check` takes as much as a run file.
   */
  pageBytes: 4 * 1024 * 1024,
  /** Lines of one text. */
  lines: 100_000,
  /** Keys of one text. */
  keys: 100_000,
  /** Files and documents in one text, and likewise their containers. */
  units: 5_000,
  /** Levels of JSON or YAML. Text that is read line by line has its deeper levels flattened instead. */
  depth: 40,
  /** Characters of the values of JSON or YAML once aliases are expanded. Each value counts 40 more than it has. */
  expandedCharacters: 6_000_000,
  /**
   * Characters of YAML that are parsed, which is the slowest step. The rest is read line by line, so what it takes
   * from an anchor may become uncertain.
   */
  yamlCharacters: 200_000,
} as const;
