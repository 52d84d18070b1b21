import { messages } from '#i18n/messages';

/** The list of the partitions that logs mention. */
export const partitionList = messages('partition-list', {
  title: 'Partitions, the most eventful first',
  search: 'Search by topic or partition',
  partitionColumn: 'Partition',
  healthColumn: 'Last seen',
  leaderColumn: 'Leader',
  replicasColumn: 'Replicas',
  historyColumn: 'What happened',
  noLeader: 'No leader',
  belowMinIsr: 'Below min ISR',
  underReplicated: 'Under-replicated',
  healthy: 'Healthy',
  deleted: 'Deleted',
  unknown: 'unknown',
  none: 'none',
  uncleanElections: (count: number) => `${count} unclean ${count === 1 ? 'election' : 'elections'}`,
  leaderChanges: (count: number) => `${count} leader ${count === 1 ? 'change' : 'changes'}`,
  shrinks: (count: number) => `${count} ISR ${count === 1 ? 'shrink' : 'shrinks'}`,
  expansions: (count: number) => `${count} ${count === 1 ? 'rejoin' : 'rejoins'}`,
  deletions: (count: number) => `${count} topic ${count === 1 ? 'deletion' : 'deletions'}`,
  shown: (shown: string, count: string) => `Showing ${shown} of ${count}.`,
  noMatch: (query: string) => `No partition matches “${query}”.`,
  moreButton: 'Show more',
  leaderLosses: (count: number) => `${count} ${count === 1 ? 'loss' : 'losses'} of the leader`,
});
