import { LIMITS } from '../limits';
import type { Findings } from '../store/findings';
import { detach } from '../text/detach';
import type { Family } from './family';
import type { Line } from './line';
import { matchAt, partitionPrefix, sticky, TOPIC } from './patterns';

const CREATED = sticky`Created log for partition (${TOPIC}-\d{1,9}) in (.{1,1000}?) with properties`;
const LOADED = sticky`Completed load of Log\(dir=(.{1,1000}?), (?:topicId=\S{1,40}, )?topic=(${TOPIC}), partition=(\d{1,9}),(?:.{0,200}? logEndOffset=(\d+))?`;
/** The folder of a log that is not the replica's current one. */
const OTHER_LOG = /\.[\da-f]{32}-(future|delete|stray)$/;

/** The paths of a broker's logs. These lines are used only together, so none of them counts as recognized. */
export const replicaPaths: Family = (findings, line) => ({
  'Completed load of Log('(text, at) {
    const [, folder, topic = '', number = '', endOffset] = matchAt(LOADED, text, at) ?? [];
    const [partition, { loadedEndOffsets }] = [`${topic}-${number}`, findings];
    if (folder !== undefined) noteFolder(findings, line, partition, folder);
    if (endOffset !== undefined && loadedEndOffsets.size < LIMITS.partitions)
      loadedEndOffsets.set(detach(partition), Number(endOffset));
    return false;
  },

  'Log loaded for partition'(text, at) {
    const prefix = partitionPrefix(text, at);
    if (prefix !== null) findings.directories.noteLoaded(prefix.partition, prefix.broker);
    return false;
  },
});

/** The same line also lists the topic's settings, whose reader calls this. */
export function readCreatedLog(findings: Findings, line: Line, at: number): void {
  const [, partition, folder = ''] = matchAt(CREATED, line.text, at) ?? [];
  if (partition !== undefined) noteFolder(findings, line, partition, folder);
}

function noteFolder({ directories }: Findings, line: Line, partition: string, folder: string) {
  const [, other] = OTHER_LOG.exec(folder) ?? [];
  if (other === 'future') directories.noteMoving(partition, line.time ?? 0);
  if (other !== undefined) return;
  // Older versions print the log directory, and newer ones the partition's folder in it.
  const isInner = folder.endsWith(`/${partition}`) || folder.endsWith(`\\${partition}`);
  const path = isInner ? folder.slice(0, -partition.length - 1) : folder;
  directories.noteOpened(partition, path, line.time ?? 0);
}
