import { defineScenario } from '#lessons/scenario';

/** The MiniKafka chapter's experiment. Based on the recorded run chapter-experiment-shrink-recover-fence. */
export const scenario = defineScenario({
  id: 'shrink-recover-fence',
  number: '6.1',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'ISR shrink, recovery and fencing in MiniKafka',
  summary:
    'A follower leaves the ISR and rejoins, the leader changes, and a request with the old leader epoch is rejected.',
  level: 'beginner',
  keywords: [
    'under-replicated',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'FENCED_LEADER_EPOCH',
    'FencedLeaderEpochException',
    'min.insync.replicas',
    'replica_lag_max_offsets',
    'experiment',
  ],
  modelId: 'minikafka',
  internals: ['savedState'],
  config: {
    brokers: [1, 2],
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 0,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'refuse',
  start: {
    label: 'start',
    name: 'Both replicas are in sync',
    text: 'Broker 2 lacks your acknowledged record, yet it still counts as in sync. At first, both brokers are in the ISR. Here a follower may not lag by even one record. Kafka has no such limit.',
  },
  steps: [
    {
      command: { type: 'produce', acks: '1', values: ['one'] },
      beat: {
        label: 'append',
        name: 'The leader appends “one”',
        text: 'The leader appends “one” and acknowledges it immediately, because the producer uses acks=1. Broker 2 is now behind, but an append does not refresh the ISR. Consumers cannot read the record until the high watermark advances.',
      },
    },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'shrink',
        name: 'Broker 2 leaves the ISR',
        text: 'An ISR refresh removes broker 2, which is one record behind. The high watermark now depends only on the leader, so “one” becomes readable. Kafka measures lag only in time, and commits nothing below min.insync.replicas.',
      },
      question: {
        ask: 'Broker 2 is one record behind. Which brokers are in the ISR after a refresh?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2], ifOnly: 'the limit allows a lag of 1, or broker 2 has fetched first' },
          { answer: [1] },
          {
            answer: [2],
            ifOnly: 'a leader can be removed from its own ISR',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['two'] },
      beat: {
        label: 'refuse',
        name: 'acks=all is rejected',
        text: 'The leader rejects an acks=all write with NOT_ENOUGH_REPLICAS. The ISR has one member, and min.insync.replicas is 2. Nothing was appended, so the producer can safely retry. A write with acks=1 would have been accepted.',
      },
      question: {
        ask: 'The producer sends “two” with acks=all, and min.insync.replicas is 2. What happens to the request?',
        about: { of: 'outcome' },
        choices: [
          { answer: 'acknowledged', ifOnly: 'min.insync.replicas is 1' },
          { answer: 'waiting', ifOnly: 'broker 2 is still in the ISR when the request arrives' },
          { answer: 'NOT_ENOUGH_REPLICAS' },
          {
            answer: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
            ifOnly: 'the ISR shrank after the append, while the request was waiting',
          },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'recover',
        name: 'Broker 2 rejoins the ISR',
        text: 'Broker 2 fetches “one” and rejoins the ISR. It meets all three conditions again. MiniKafka replicates only when you run a fetch round. Kafka’s followers fetch by themselves, and its controller decides who rejoins.',
      },
      question: {
        ask: 'Every follower fetches once. Which brokers are in the ISR afterwards?',
        about: { of: 'isr' },
        choices: [
          { answer: [1], ifOnly: 'broker 2 is still at least one record behind after its fetch' },
          { answer: [1, 2] },
          { answer: [2], ifOnly: 'a fetch can change the leader' },
        ],
      },
    },
    {
      command: { type: 'promote', broker: 2 },
      beat: {
        label: 'promote',
        name: 'Broker 2 becomes the leader',
        text: 'Broker 2 is promoted to leader, which its ISR membership allows. The leader epoch increases to 1 and is saved. MiniKafka resets the ISR to just the new leader. In Kafka, the controller elects the leader.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['stale'], leaderEpoch: 0 },
      beat: {
        label: 'fence',
        name: 'A stale request is fenced',
        text: 'The leader rejects a late request from epoch 0 with FENCED_LEADER_EPOCH. This is called fencing, and it works even if the old leader is still running. In Kafka, fetches and ISR changes carry the epoch, but produce requests do not.',
      },
      question: {
        ask: 'The producer sends “stale” with acks=1 and leader epoch 0. What happens to the request?',
        about: { of: 'outcome' },
        choices: [
          { answer: 'acknowledged', ifOnly: 'the leader ignores the epoch in a request' },
          { answer: 'FENCED_LEADER_EPOCH' },
          {
            answer: 'NOT_ENOUGH_REPLICAS',
            ifOnly: 'the leader checks min.insync.replicas first, even for acks=1',
          },
        ],
      },
    },
  ],
  conclusion: {
    takeaway:
      'The high watermark waits only for the ISR, and acks=all is rejected while the ISR is too small. A new leader epoch turns a stale request into an error.',
    related: ['three-predicates', 'fence-a-stale-leader'],
  },
  checks: [
    // The six lines that the chapter's program prints, in their order.
    { after: 'start', expect: { isr: [1, 2] } },
    { after: 'shrink', expect: { isr: [1] } },
    { after: 'refuse', expect: { outcome: 'NOT_ENOUGH_REPLICAS' } },
    { after: 'recover', expect: { isr: [1, 2], highWatermark: 1 } },
    { after: 'promote', expect: { leader: 2, leaderEpoch: 1 } },
    { after: 'fence', expect: { outcome: 'FENCED_LEADER_EPOCH' } },
  ],
  breaks: [],
});
