import { number } from '#i18n/format';
import { messages } from '#i18n/messages';

/** The run that shows a what-if. */
export const clusterSample = messages('cluster-sample', {
  watchButton: 'Watch it happen',
  runTitle: (brokers: string) => `Sample: stopping ${brokers}`,
  label: 'A sample.',
  explanation: (count: number, total: number) =>
    count === 1
      ? `It simulates ${total === 1 ? 'your partition' : `1 of your ${number(total)} partitions`}, with its real replicas and ISR.`
      : `It simulates ${count} of your ${number(total)} partitions, with their real replicas and ISRs.`,
  column: (name: string, real: string) => `${name} (your ${real})`,
  zone: (position: number, real: string) => `Zone ${position} stands for your zone ${real}.`,
  offline: (column: string) => `${column} goes offline.`,
  belowMinIsr: (column: string) => `${column} rejects writes.`,
  newLeader: (column: string) => `${column} gets a new leader.`,
  underReplicated: (column: string) => `${column} loses a follower.`,
  unaffected: (column: string) => `${column} is not affected by this stop.`,
  onlySomeStop: (brokers: string) =>
    `Of the brokers that you chose, only the stop of ${brokers} affects these partitions.`,
  heldFetches: 'To keep a follower out of the ISR, as in your cluster, the run holds its fetches.',
  alreadyDown: (brokers: string) =>
    `Your input shows ${brokers} out of sync everywhere, so the run begins with that outage.`,
  assumesMinIsr: 'min.insync.replicas is assumed where your input does not prove it.',
  notShown: (effects: string) => `No partition counted under “${effects}” fits into this run.`,
  noSample:
    'This stop changes no partition that can be simulated. A run needs a partition with a leader, an ISR and at most six known replicas. Choose other brokers, or add describe output.',
});
