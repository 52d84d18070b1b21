/** A line of settings that names a version of Kafka. Only such a document means something else with `kafka/4`. */
const NAMES_VERSION = /(?<![\w.])["']?(kafka|(kafka\.)?version)["']? *[:=：] *["'“]?v?\d/i;

/** What a stored document of version 1 lacks. Its text stays as it was typed. */
export function upgradeDocument(source: string) {
  return { needsReading: true, ...(NAMES_VERSION.test(source) && { base: 'kafka/3' }) } as const;
}
