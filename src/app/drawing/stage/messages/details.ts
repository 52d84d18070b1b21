import { messages } from '#i18n/messages';

/** A broker’s internals. */
export const details = messages('details', {
  logEndOffset: (offset: number) => `Log end offset ${offset}`,
  highWatermark: (offset: number) => `High watermark ${offset}`,
  metadataApplied: (applied: number, all: number) => `Metadata applied: ${applied} of ${all}`,
  knowsNoLeader: 'No known leader',
  follows: (leader: number) => `Follows broker ${leader}`,
  partitionEpoch: (epoch: number) => `Partition epoch ${epoch}`,
  maximalIsr: (members: string) => `Maximal ISR ${members}`,
  proposedIsr: (members: string) => `Proposed ISR ${members}`,
  brokerEpoch: (epoch: number) => `Broker epoch ${epoch}`,
  epochStart: (epoch: number, offset: number) => `${epoch} at ${offset}`,
  epochCache: (entries: string) => `Epoch cache: ${entries}`,
  empty: 'empty',
  checkpoint: (offset: number) => `Watermark on disk ${offset}`,
  cleanMarker: 'Clean-shutdown marker',
  noCleanMarker: 'No clean-shutdown marker',
  fetchWaits: (leader: number, seconds: string) => `Fetch waits at ${leader}: ${seconds} s left`,
  noFetchYet: 'No fetch in this epoch',
  lastFetch: (seconds: string) => `Fetched ${seconds} s ago`,
  neverCaughtUp: 'Never caught up',
  caughtUp: (seconds: string) => `Caught up ${seconds} s ago`,
});
