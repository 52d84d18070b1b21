import { INTERNALS, type Internal } from '#core/internals';
import type { Highlight } from '#core/subject';

/** For each internal detail, the highlight that implies it, and the words by which a built-in scenario's English texts name it. */
const NAMED_BY: Readonly<
  Record<Internal, { readonly highlight?: Highlight; readonly words: RegExp }>
> = {
  metadataLog: { words: /metadata/i },
  partitionEpoch: { words: /partition epoch|maximal ISR|propos|AlterPartition/i },
  eligibleLeaderReplicas: { words: /\bELR\b|eligible|last known/i },
  brokerEpochs: { words: /broker epoch|incarnation|regist/i },
  sessions: { highlight: 'heartbeats', words: /session|heartbeat/i },
  fetchTimers: { highlight: 'lag', words: /caught.up|last fetch|fetch time|fetch\.wait|\blag/i },
  epochCache: {
    words:
      /epoch cache|start offset|epoch[^.]* (?:start|end|beg)|(?:start|end) of[^.]* epoch|diverg/i,
  },
  savedState: { words: /checkpoint|marker|clean.shutdown|\bsave/i },
  producerState: {
    highlight: 'sequenceNumbers',
    words: /sequence|producer (?:id|epoch)|idempoten/i,
  },
};

/** The internals that a step's texts or highlights are about. */
export function internalsNamedBy(
  text: string,
  highlights: readonly Highlight[],
): readonly Internal[] {
  return INTERNALS.filter((internal) => {
    const { highlight, words } = NAMED_BY[internal];
    return words.test(text) || highlights.some((each) => each === highlight);
  });
}
