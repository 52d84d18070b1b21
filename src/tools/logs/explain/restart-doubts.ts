// An output is in doubt if a leader is outside its ISR, or if an ISR member is no replica, is offline or is missing
// from a list of brokers. So is one whose logs end with a deletion or with another leader or ISR, and a topic with two
// ids.

import { brokersNamed } from '#base/i18n/words';
import type { Cluster } from '../cluster/cluster';
import { doubtText } from './doubts';
import t from '#texts/log-doubts';
import logOverview from '#texts/log-overview';
import { sayOf } from './tally';

/** Why the evidence is not complete, not consistent or not the latest. Each reason rules out every yes. */
export function restartDoubts({ layout, evidence }: Cluster): string[] {
  const { disputed, lateOutages, troubled, impossible, notDescribed } = layout;
  return [
    ...(disputed.length > 0 ? [logOverview().restartDisputed] : []),
    ...(lateOutages.length > 0 ? [t().lateOutage(brokersNamed(lateOutages))] : []),
    ...new Set(evidence.doubts.map(doubtText)),
    ...sayOf(layout.fetchedElsewhere, t().fetchedElsewhere),
    ...sayOf(troubled, t().lateTrouble),
    ...sayOf(impossible, t().impossible),
    ...sayOf(notDescribed, t().notDescribed),
  ];
}
