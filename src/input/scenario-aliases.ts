/**
 * The name that links use for a scenario whose id does not say what it shows. A URL may have either. Everything else,
 * such as files, storage, lists and embed messages, has the id. Links hold these names, so never change or remove one.
 */
export const SCENARIO_ALIASES: ReadonlyMap<string, string> = new Map([
  ['second-fetch', 'commit-takes-two-fetches'],
  ['the-whole-isr', 'acks-all-waits-for-the-isr'],
  ['acked-and-invisible', 'unreadable-below-min-isr'],
  ['more-than-there-are', 'min-isr-above-replication-factor'],
  ['idle-and-one-record', 'frozen-follower-on-idle-partition'],
  ['no-answer', 'shrink-without-controller'],
  ['the-answer-is-lost', 'lost-alter-partition-response'],
  ['two-clocks', 'session-timeout-versus-lag-time'],
  ['always-behind', 'fetching-follower-leaves-the-isr'],
  ['a-pause', 'follower-gc-pause'],
  ['one-at-a-time', 'one-isr-change-in-flight'],
  ['as-far-as-the-watermark', 'rejoin-at-high-watermark'],
  ['start-of-the-epoch', 'rejoin-at-leader-epoch-start'],
  ['counts-when-sent', 'maximal-isr-during-expansion'],
  ['fenced-and-complete', 'fenced-broker-cannot-rejoin'],
  ['granted-too-late', 'alter-partition-with-stale-broker-epoch'],
  ['in-and-out-again', 'isr-flapping'],
  ['up-is-not-in-sync', 'rolling-restart-without-waiting'],
  ['order-not-length', 'shortest-log-is-elected'],
  ['first-fetch-of-the-term', 'unknown-leader-epoch-after-failover'],
  ['planned-move', 'preferred-election-loses-record'],
  ['cut-off-leader', 'isolated-leader'],
  ['three-histories', 'divergence-in-equal-length-logs'],
  ['two-rounds', 'two-truncation-rounds'],
  ['one-after-another', 'controlled-shutdown-of-every-broker'],
  ['the-last-one-is-kept', 'last-isr-member-without-elr'],
  ['the-other-copy', 'elr-prevents-data-loss'],
  ['sick-leader', 'failing-leader-shrinks-the-isr'],
  ['a-setting-elects-nobody', 'enabling-unclean-election'],
  ['alone-and-cut-off', 'isolated-leader-alone-in-the-isr'],
  ['forgotten-candidates', 'min-isr-change-clears-elr'],
  ['trusted-and-empty', 'empty-log-wins-clean-election'],
  ['timed-out-and-read', 'timed-out-write-is-readable'],
  ['back-in-time', 'pending-write-succeeds-after-rejoin'],
  ['refused-at-once', 'not-enough-replicas'],
  ['the-default-pair', 'acks-all-with-min-isr-1'],
  ['as-many-as-there-are', 'min-isr-3-blocks-writes'],
  ['two-copies', 'retry-creates-duplicate'],
  ['one-copy', 'idempotence-across-failover'],
  ['stored-and-refused', 'retry-of-stored-record-is-rejected'],
  ['not-on-disk', 'unflushed-records'],
  ['moved-while-it-waits', 'write-during-controlled-shutdown'],
  ['cut-to-high-watermark', 'truncation-to-high-watermark'],
  ['answer-without-epoch', 'response-without-leader-epoch'],
  ['behind-the-epoch-start', 'rejoin-before-leader-epoch-start'],
  ['fetch-of-an-earlier-start', 'fetch-with-stale-broker-epoch'],
  ['committed-by-one', 'commit-below-min-isr'],
  ['a-late-answer', 'stale-fetch-response'],
  ['a-leader-that-is-fenced', 'fenced-last-known-leader'],
  ['cut-and-elected', 'minimal-high-watermark-truncation'],
  ['two-at-one-offset', 'minimal-log-divergence'],
  ['admitted-too-early', 'minimal-early-isr-expansion'],
  ['counted-across-epochs', 'minimal-cross-epoch-commit'],
  ['counted-out-early', 'minimal-commit-without-maximal-isr'],
  ['fenced-and-let-in', 'minimal-fenced-broker-joins-the-isr'],
  ['slower-than-a-restart', 'minimal-stale-broker-epoch'],
  ['committed-alone', 'minimal-commit-below-min-isr'],
  ['former-leaders-answer', 'minimal-stale-fetch-response'],
  ['last-and-empty', 'minimal-data-loss-without-elr'],
  ['elected-unawares', 'minimal-fenced-broker-election'],
  ['three-predicates', 'isr-membership-conditions'],
  ['captured-set', 'isr-captured-at-append'],
  ['half-done-round', 'fetch-error-blocks-replication'],
  ['same-length', 'undetected-divergence'],
]);

const IDS = new Map([...SCENARIO_ALIASES].map(([id, alias]) => [alias, id]));

/** What a new link calls a scenario. Any other text, such as a share code, stays as it is. */
export function linkNameOf(scenarioId: string): string {
  return SCENARIO_ALIASES.get(scenarioId) ?? scenarioId;
}

/** The id of the scenario that a link names. Any text that is not an alias stays as it is. */
export function scenarioIdOf(linkName: string): string {
  return IDS.get(linkName) ?? linkName;
}
