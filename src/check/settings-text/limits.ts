/** What keeps time and memory bounded for any text of settings. Each number counts for one file or pasted text. */
export const SETTINGS_LIMITS = {
  /** Bytes of a file, or characters of a pasted text. The page reads on its own thread, which a whole log would block. */
  pageBytes: 4 * 1024 * 1024,
  lines: 100_000,
  keys: 100_000,
  /** Files and documents in one text, and likewise their containers. */
  units: 5_000,
  /** Levels of JSON or YAML. Text that is read line by line has its deeper levels flattened instead. */
  depth: 40,
  /** Characters of the values of JSON or YAML once aliases are expanded. Each value counts 40 more than it has. */
  expandedCharacters: 6_000_000,
  /** The YAML parser is the slowest step, so YAML beyond this many characters is read line by line. */
  yamlCharacters: 200_000,
} as const;
