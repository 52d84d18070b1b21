import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules FN-2, FN-3, RG-5, UF-1, EX-3. The lag limit is shorter than the session timeout. This shows that the leader
 * keeps the crashed follower in the ISR by rule, and not because the controller acts first.
 */
export const scenario = defineScenario({
  id: 'dead-follower',
  number: 'K2.1',
  chapter: 'Leaving the ISR',
  title: 'The controller removes a crashed follower from the ISR',
  summary:
    'A follower of an idle partition crashes. The leader sees no lag, so the ISR shrinks only when the broker’s session expires.',
  level: 'beginner',
  keywords: [
    'broker crash',
    'fencing',
    'under-replicated',
    'UnderReplicatedPartitions',
    'ISR shrink',
    'broker.session.timeout.ms',
    'replica.lag.time.max.ms',
    'AlterPartition',
    'dead broker in the ISR',
    'follower down',
    'failure detection',
  ],
  modelId: 'kafka',
  sources: [{ of: 'recording', run: 'named/follower-crash' }],
  covers: ['dead idle follower'],
  internals: ['partitionEpoch', 'brokerEpochs', 'fetchTimers', 'epochCache'],
  config: kafkaCluster({ lagMs: 4_000 }),
  opensAt: 'crash',
  start: {
    label: 'start',
    name: 'A healthy cluster',
    text: 'This Kafka 4.4 cluster has three brokers and a controller. Broker 1 is the leader. It holds the fetches from brokers 2 and 3 until it has records to return.',
  },
  steps: [
    {
      command: { type: 'produce', acks: 'all', values: ['a'] },
      beat: {
        label: 'send',
        name: 'Producer sends “a”',
        text: 'A producer sends “a” with acks=all. The request takes 2 ms to reach the leader.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'append',
        name: 'Leader appends “a”',
        text: 'The leader appends “a” and returns it to both waiting fetches. The responses are still in flight, so the high watermark stays at 0.',
        subject: { topics: ['produce', 'fetchResponse'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'commit',
        name: '“a” is committed',
        text: 'Both followers append “a” and fetch again from offset 1. These fetches tell the leader that the record is replicated, so it advances the high watermark to 1 and sends the acknowledgement.',
        subject: { topics: ['fetch', 'highWatermark'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'answer',
        name: '“a” is acknowledged',
        text: 'The producer receives its acknowledgement. The followers will not see the new high watermark until their next fetch response.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 591 },
      beat: {
        label: 'told',
        name: 'All high watermarks reach 1',
        text: 'An empty fetch response brings the followers’ high watermarks up to 1. The leader held their fetches for replica.fetch.wait.max.ms (500 ms) before responding.',
      },
    },
    { command: { type: 'advanceClock', ms: 1_400 } },
    {
      command: { type: 'crash', node: 3 },
      beat: {
        label: 'crash',
        name: 'Broker 3 crashes',
        text: 'Broker 3 crashes. The controller can detect the crash only through missing heartbeats. Broker 3 sent its last one about a second ago.',
        subject: { topics: ['heartbeats'], brokers: [3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'no shrink',
        name: 'Broker 3 stays in the ISR',
        text: 'Five seconds later, the leader still considers broker 3 in sync. A follower whose log end offset matches the leader’s passes every ISR check, no matter how long ago it last fetched.',
        subject: { topics: ['isr', 'lag'] },
      },
      question: {
        ask: 'Broker 3 is down, and no records are being produced. replica.lag.time.max.ms is 4 s. What will the ISR be after 5 s?',
        corrects: 'M19',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2, 3] },
          {
            answer: [1, 2],
            ifOnly:
              'the leader removes followers just for not fetching, or broker 3 is missing a record',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_640 },
      beat: {
        label: 'session',
        name: 'Broker 3’s session expires',
        text: 'Broker 3’s session expired 9 s after its last heartbeat. The controller has not noticed yet, because it checks sessions only every 1.1 s.',
        subject: { topics: ['heartbeats'], brokers: [3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'fenced',
        name: 'Controller fences broker 3',
        text: 'The controller fences broker 3 and removes it from the ISR. The partition epoch increases to 1, and the leader epoch stays at 0. The leader has not received the change yet.',
      },
      question: {
        ask: 'The controller is about to fence broker 3 and remove it from the ISR. What will the leader epoch be afterwards?',
        corrects: 'M43',
        about: { of: 'leaderEpoch' },
        choices: [
          { answer: 0 },
          {
            answer: 1,
            ifOnly:
              'the leader has crashed, or this is an older release in which a shrink bumps the leader epoch',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'learned',
        name: 'Leader applies the new ISR',
        text: 'The change reaches the leader, which now uses the ISR {1, 2}. Each broker receives the controller’s updates separately, after they are committed.',
        subject: { topics: ['metadata', 'isr'] },
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all. The two remaining ISR members satisfy min.insync.replicas.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'without 3',
        name: '“b” is committed',
        text: 'Record “b” is committed as soon as brokers 1 and 2 have it. The leader no longer waits for broker 3.',
      },
    },
    { command: { type: 'advanceClock', ms: 291 } },
    {
      command: { type: 'start', node: 3 },
      beat: {
        label: 'restart',
        name: 'Broker 3 restarts',
        text: 'Broker 3 restarts. It needs 3 s to start up before it can register with the controller.',
      },
    },
    { command: { type: 'advanceClock', ms: 3_000 } },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'registered',
        name: 'Broker 3 registers',
        text: 'The controller registers broker 3 with a new broker epoch. The broker is still fenced, so it cannot join the ISR yet.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'caught up',
        name: 'Broker 3 catches up',
        text: 'Broker 3 fetches “b” and catches up with the leader. A fenced broker can still fetch, and the leader tracks its progress. The ISR is still {1, 2}.',
        subject: { topics: ['fetchResponse', 'logEndOffset'], brokers: [1, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 300 },
      beat: {
        label: 'unfenced',
        name: 'Broker 3 is unfenced',
        text: 'The controller unfences broker 3, but the ISR does not change. The leader considers adding a follower only when a new fetch arrives, and broker 3’s previous fetch is still waiting.',
      },
      question: {
        ask: 'Broker 3 has every record, and the controller is about to unfence it. What will the ISR be right afterwards?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          { answer: [1, 2, 3], ifOnly: 'unfencing a broker also adds it to the ISR' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 197 },
      beat: {
        label: 'proposed',
        name: 'Leader proposes broker 3',
        text: 'Broker 3 fetches again, and the leader sends AlterPartition to add it to the ISR. Broker 3 has reached both the high watermark and the start of the leader epoch. From now on, new commits wait for it too.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 43 },
      beat: {
        label: 'back',
        name: 'Broker 3 rejoins the ISR',
        text: 'The controller accepts the change, and the ISR is {1, 2, 3} again. The partition epoch is now 2. The leader epoch is still 0, because the leader never changed.',
      },
    },
  ],
  checks: [
    { after: 'send', expect: { requests: { send: 'pending' }, inFlight: ['Produce'] } },
    {
      after: 'append',
      expect: { logEndOffset: { 1: 1, 2: 0, 3: 0 }, highWatermark: 0, inFlight: ['FetchReply'] },
    },
    {
      after: 'commit',
      expect: {
        logEndOffset: { 1: 1, 2: 1, 3: 1 },
        highWatermarks: { 1: 1, 2: 0, 3: 0 },
        requests: { send: 'pending' },
        inFlight: ['ProduceReply'],
      },
    },
    { after: 'answer', expect: { requests: { send: 'acknowledged' } } },
    { after: 'told', expect: { highWatermarks: { 1: 1, 2: 1, 3: 1 } } },
    { after: 'no shrink', expect: { isr: [1, 2, 3], partitionEpoch: 0, fenced: [] } },
    { after: 'session', expect: { isr: [1, 2, 3], partitionEpoch: 0, fenced: [] } },
    {
      after: 'fenced',
      expect: {
        isr: [1, 2],
        partitionEpoch: 1,
        leaderEpoch: 0,
        leader: 1,
        fenced: [3],
        elr: [],
        beliefs: { 1: { isr: [1, 2, 3] } },
        inFlight: ['Metadata'],
      },
    },
    { after: 'learned', expect: { beliefs: { 1: { leader: 1, isr: [1, 2] } } } },
    {
      after: 'without 3',
      expect: { highWatermark: 2, requests: { 'send b': 'acknowledged' }, isr: [1, 2] },
    },
    { after: 'registered', expect: { fenced: [3], logEndOffset: { 3: 1 } } },
    {
      after: 'caught up',
      expect: { fenced: [3], isr: [1, 2], values: { 3: ['a', 'b'] }, highWatermarks: { 3: 2 } },
    },
    { after: 'unfenced', expect: { fenced: [], isr: [1, 2], maximalIsr: null } },
    {
      after: 'proposed',
      expect: { isr: [1, 2], maximalIsr: [1, 2, 3], inFlight: ['AlterPartition'] },
    },
    {
      after: 'back',
      expect: {
        isr: [1, 2, 3],
        maximalIsr: null,
        partitionEpoch: 2,
        leaderEpoch: 0,
        beliefs: { 1: { isr: [1, 2, 3] }, 3: { leader: 1 } },
      },
    },
  ],
  breaks: [],
});
