import { messages, type Value } from '#i18n/messages';

/** How a violation of one of Kafka's invariants became possible. */
export const violationReasons = messages('violation-reasons', {
  knownGap: (gap: Value) => `Real Kafka has this gap too, according to its source code: ${gap}.`,
  droppedProposal:
    'the leader dropped an ISR change that it had proposed, and the controller still accepted it',
  minIsrRaised:
    'the controller already uses a higher min.insync.replicas, while the leader still commits by the old one',
  unregisteredInElr:
    'an unregistered broker stays in the ELR, and its unclean shutdown goes unnoticed',
  removedInElr:
    'a replica that a reassignment removed stays in the ELR, and comes back with an empty log',
  uncleanCancellation:
    'with unclean elections enabled, cancelling a reassignment can make a fenced replica the ISR',
  uncleanElection:
    'This run has had an unclean election, after which Kafka does not guarantee this.',
  lastKnownLeader:
    'This run has elected the last known leader as a last resort, after which Kafka does not guarantee this.',
  lostData:
    'A broker in this run has lost records from its disk, and Kafka guarantees this only while enough replicas keep theirs.',
  olderRules: 'This run uses older rules than those of Kafka 4.4.',
  olderRulesAnd: (more: Value) => `This run uses older rules than those of Kafka 4.4. ${more}`,
});
