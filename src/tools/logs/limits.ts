const MB = 1_000_000;

/** How much text is scanned at a time. It is small enough for the garbage collector to free each string cheaply. */
export const CHUNK_SIZE = 1 << 16;

/** What keeps time and memory bounded for any input. */
export const LIMITS = {
  /** Characters of a line. A longer one may be skipped, unless it is the JSON of kcat or kafka-log-dirs. */
  lineCharacters: 1 * MB,
  /**
   * Past each unpacked size, a gzip file or a whole bundle must not have expanded by more than the factor. Logs expand
   * by 10 to 50. The last size is therefore the most that is unpacked.
   */
  expansion: [
    { bytes: 32 * MB, factor: 500 },
    { bytes: 250 * MB, factor: 100 },
    { bytes: 1000 * MB, factor: 0 },
  ],
  /** Entries of a zip or tar file, including its directories and links. */
  bundleEntries: 20_000,
  /**
   * Bytes of a tar file's members that wait to be read in the order of their names. Beyond that, the order can change
   * which of two undated settings counts.
   */
  heldBundleBytes: 64 * MB,
  /** Bytes of a zip file that comes from a pipe or a gzip file. It is held in memory, since it lists its members at its end. */
  heldZipBytes: 1000 * MB,
  /** Lines that say something about a partition. */
  observations: 2_000_000,
  /**
   * Partitions. One counts twice if it is both in a metadata dump and in other input. Beyond that, no stop is called
   * safe.
   */
  partitions: 250_000,
  /**
   * Different broker ids, beyond which no stop is called safe. The page draws a tile for each, and the search for
   * batches compares them in pairs.
   */
  brokers: 2_000,
  /** Brokers in one list. A line with more is reported as damaged. */
  brokersPerList: 100,
  /** Topics of one name that are told apart. */
  topicsPerName: 100,
  /** Characters of one configuration file. A longer one is taken for a log, whose settings are read line by line. */
  configurationCharacters: 250_000,
  /** The same for all configuration files together. */
  allConfigurationCharacters: 2 * MB,
  /** Rows of tools that a limit has left out of one file. After so many, the rest of the file is not read. */
  ignoredRows: 10_000,
  /** Lines about brokers. */
  brokerEvents: 20_000,
  /** Lines at the top of a file in which any known message is looked up. Further down, a line needs WARN, ERROR, FATAL or Exception. */
  pastedLines: 200,
  /** Characters at the start of a line in which a known message is looked up. */
  messageCharacters: 2000,
  /** Log directories. Further ones stay unknown, without a notice. */
  directories: 50_000,
  /** Replicas with a known directory. A replica counts once for each kind of source that has it. */
  replicaDirectories: 2_000_000,
  /** Characters of a zone's name. */
  zoneCharacters: 200,
  /** The latest states that are shown of one partition, and likewise its other events. `--json` and the story use all. */
  statesPerPartition: 10_000,
  /** The same for all partitions together. */
  states: 60_000,
  /** Unrecognized lines that are shown of one file. */
  shownLinesPerFile: 50,
  /** The same for all files together. */
  shownLines: 500,
  /** Lines that are quoted for one event. */
  linesPerEvent: 8,
  /** Characters that are quoted of one line. */
  quotedCharacters: 1000,
  /**
   * Characters of quoted text, once for the first lines of each partition and once for the latest lines of all. Other lines
   * keep only their file and number.
   */
  quotedText: 12 * MB,
} as const;
