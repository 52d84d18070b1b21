import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules FN-2, SH-1, SH-2, SH-4: the two timeouts that remove a follower from the ISR, at Kafka’s defaults. */
export const scenario = defineScenario({
  id: 'two-clocks',
  number: 'K2.7',
  chapter: 'Leaving the ISR',
  title: 'Session timeout versus replica.lag.time.max.ms',
  summary:
    'One follower crashes as another loses its link to the leader. The first leaves the ISR within 10 s, and the second after more than 30 s.',
  level: 'intermediate',
  keywords: [
    'failure detection',
    'network partition',
    'under-replicated',
    'IsrShrinksPerSec',
    'broker.session.timeout.ms',
    'request.timeout.ms',
    'REQUEST_TIMED_OUT',
    'TimeoutException',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/default-timeouts' },
    { of: 'recording', run: 'named/follower-crash' },
  ],
  internals: ['sessions'],
  config: kafkaCluster({ brokers: [1, 2, 3, 4] }),
  opensAt: 'faults',
  start: {
    label: 'start',
    name: 'Four brokers in the ISR',
    text: 'All four brokers are in the ISR, with Kafka’s default timeouts. The controller enforces a session timeout of 9 s. The leader enforces replica.lag.time.max.ms, which is 30 s, with a check every 15 s.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'setLink', from: 3, to: 1, state: 'cut' } },
    {
      command: { type: 'crash', node: 4 },
      beat: {
        label: 'faults',
        name: 'Two followers fail',
        text: 'Broker 4 crashes, and broker 3 loses its link to the leader at the same moment. Broker 3 keeps running. Its heartbeats reach the controller, but its fetches are lost.',
        subject: { topics: ['network', 'heartbeats'], brokers: [1, 3, 4] },
      },
    },
    { command: { type: 'advanceClock', ms: 600 } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all. The write needs all four ISR members, but two of them cannot fetch.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_400 },
      beat: {
        label: '12 s',
        name: 'Broker 4 leaves the ISR',
        text: 'The controller has fenced broker 4 and removed it from the ISR. Broker 4’s session expired 9 s after its last heartbeat. The leader played no part in this change.',
        subject: { topics: ['heartbeats', 'isr'] },
      },
      question: {
        ask: 'Broker 4 is down, and broker 3 cannot reach the leader. What will the ISR be 12 s after these failures?',
        corrects: 'M20',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2, 3] },
          {
            answer: [1, 2, 3, 4],
            ifOnly: 'a crashed broker is also removed only after replica.lag.time.max.ms (30 s)',
          },
          {
            answer: [1, 2],
            ifOnly: 'the controller can see that broker 3’s fetches are being lost',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 18_000 },
      beat: {
        label: '30 s',
        name: '“b” waits for broker 3',
        text: 'Thirty seconds after the failures, “b” is still waiting for broker 3. From the controller’s point of view, broker 3 is healthy.',
        subject: { topics: ['producer', 'lag'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_445 },
      beat: {
        label: 'out',
        name: 'Broker 3 leaves the ISR',
        text: 'The leader’s ISR check finally removes broker 3, after 32 s of lag. Depending on when the check runs, this can take up to 45 s. The request for “b” timed out just before, after 30 s.',
        subject: { topics: ['isr', 'lag'] },
      },
      question: {
        ask: 'The lag limit is 30 s, and broker 3 will have lagged for 32 s at the leader’s next ISR check. What will the ISR be afterwards?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          {
            answer: [1, 2, 3],
            ifOnly: 'a broker with a valid session cannot be removed from the ISR',
          },
        ],
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'read',
        name: 'Consumer reads “b” anyway',
        text: 'A consumer reads “a” and “b”, even though the request for “b” timed out. The high watermark advanced to 2 when the ISR shrank.',
      },
    },
  ],
  checks: [
    { after: 'faults', expect: { isr: [1, 2, 3, 4], highWatermark: 1 } },
    {
      after: '12 s',
      expect: {
        isr: [1, 2, 3],
        fenced: [4],
        partitionEpoch: 1,
        logEndOffset: { 2: 2, 3: 1, 4: 1 },
      },
    },
    { after: '30 s', expect: { isr: [1, 2, 3], requests: { 'send b': 'pending' } } },
    {
      after: 'out',
      expect: {
        isr: [1, 2],
        fenced: [4],
        partitionEpoch: 2,
        requests: { 'send b': 'REQUEST_TIMED_OUT' },
      },
    },
    { after: 'read', expect: { readValues: ['a', 'b'], highWatermark: 2 } },
  ],
  breaks: [],
});
