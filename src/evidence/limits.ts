const MB = 1_000_000;

/** What keeps time and memory bounded for any input. */
export const LIMITS = {
  /** A longer line is skipped, unless it is the JSON of kcat or kafka-log-dirs. */
  lineCharacters: 1 * MB,
  /** Past each size, a gzip file or a whole bundle must not have expanded by more than the factor. Logs expand by 10 to 50. */
  expansion: [
    { bytes: 32 * MB, factor: 500 },
    { bytes: 250 * MB, factor: 100 },
    { bytes: 1000 * MB, factor: 0 },
  ],
  /** Of a zip or tar file, including its directories and links. */
  bundleEntries: 20_000,
  /** The members of a bundle that wait to be read in the order of their names. */
  heldBundleBytes: 64 * MB,
  /** Lines that say something about a partition. */
  observations: 2_000_000,
  /** A partition counts twice if it is both in a metadata dump and in other input. */
  partitions: 250_000,
  /** Different ids. The page draws a tile for each, and the search for batches compares them in pairs. */
  brokers: 2_000,
  /** A line with a longer list of brokers is reported as damaged. */
  brokersPerList: 100,
  /** Topics of one name that are told apart. */
  topicsPerName: 100,
  /** Characters of one configuration file, and of all. Any other is taken for a log, whose settings are read line by line. */
  configurationCharacters: 250_000,
  allConfigurationCharacters: 2 * MB,
  /** Rows of tools that a limit has left out of one file. After so many, the rest of the file is not read. */
  ignoredRows: 10_000,
  brokerEvents: 20_000,
  /** Further log directories stay unknown. A replica counts once for each kind of source that has it. */
  directories: 50_000,
  replicaDirectories: 2_000_000,
  zoneCharacters: 200,
  /** Of one partition, and of all together. The same numbers limit the facts. */
  statesPerPartition: 10_000,
  states: 60_000,
  /** Unrecognized lines that can be shown. */
  shownLinesPerFile: 50,
  shownLines: 500,
  linesPerEvent: 8,
  quotedCharacters: 1000,
  /** Reserved twice: for the first lines of each partition, and for the latest lines of all. */
  quotedBytes: 12 * MB,
} as const;
