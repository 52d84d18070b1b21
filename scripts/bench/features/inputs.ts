/** The files on which each feature is timed. No code was tuned to them. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { range } from 'es-toolkit';
import { keysOfPartitions } from '#sim/models/kafka/topics/key-partition';
import { drillWork, submissionLink } from '#tools/drills/worker/testing/submissions';
import { IncidentText } from '#tools/logs/testing/incident-text';

/** The size of each small input. */
export interface Sizes {
  readonly minutes: number;
  readonly steps: number;
  readonly partitions: number;
  readonly students: number;
}

/** The paths of the files of one size. */
export interface Inputs {
  readonly run: string;
  readonly document: string;
  readonly logs: readonly string[];
  readonly submissions: string;
  /** A folder for what a command writes. */
  readonly out: string;
}

export async function writeInputs(folder: string, sizes: Sizes, factor: number): Promise<Inputs> {
  const out = join(folder, 'out');
  mkdirSync(out, { recursive: true });
  const written = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const links = range(sizes.students * factor).map((at) =>
    submissionLink(`Student ${at}`, drillWork(`Student ${at}`)),
  );
  const logs = logsOf(sizes.partitions * factor);
  return {
    run: written('run.json', JSON.stringify(runOf(sizes.minutes * factor))),
    document: written('document.md', documentOf(sizes.steps * factor)),
    logs: logs.map((text, at) => written(`cluster-${at}.txt`, text)),
    submissions: written('class.txt', (await Promise.all(links)).join('\n')),
    out,
  };
}

/** The controller's log and the describe output of 30 brokers in three zones, of which one crashes and returns. */
function logsOf(partitions: number): string[] {
  const incident = new IncidentText({ brokers: 30, partitions, zones: 3 })
    .begin(0)
    .fence(600, 1)
    .start(700, 1)
    .rejoin([705, 760], 1)
    .electPreferred(900);
  return [incident.log, incident.describe(1200)];
}

const BROKERS = [1, 2, 3, 4, 5];
const PARTITIONS = 6;

/** Five brokers and six partitions with a producer and a consumer. In each minute, one broker is down for 20 s. */
function runOf(minutes: number) {
  const wait = (ms: number) => ({ type: 'advanceClock', ms });
  return {
    modelId: 'kafka',
    config: {
      brokers: BROKERS,
      kafka: { topics: [{ name: 'payments', partitions: PARTITIONS, replicationFactor: 3 }] },
      clients: {
        producers: [{ client: 'shop', intervalMs: 400, keys: keysOfPartitions(PARTITIONS) }],
        consumers: [{ client: 'billing', polling: true }],
      },
    },
    commands: range(minutes).flatMap((minute) => {
      const node = BROKERS[minute % BROKERS.length];
      const outage = [{ type: 'crash', node }, wait(20_000), { type: 'start', node }];
      return [wait(15_000), ...outage, wait(25_000)];
    }),
  };
}

/** A talk in which every five steps have a slide, a write, a crash, a write and a return. */
function documentOf(steps: number): string {
  const run = (commands: string, caption: string) => `\`\`\`run\n${commands}\n\`\`\`\n\n${caption}`;
  const bodies = (round: number) => [
    `- Round ${round} has three brokers\n- One of them crashes, and returns`,
    run(`produce a${round}\nwait until acknowledgement`, 'The followers copy the record.'),
    run('crash 3\nwait 12s', 'Broker 3 crashes, and the controller fences it.'),
    run(`produce b${round}\nwait until acknowledgement`, 'Two replicas commit the next record.'),
    run('start 3\nwait 8s', 'Broker 3 returns, catches up and rejoins the ISR.'),
  ];
  const sections = range(steps).map(
    (at) => `## Step ${at + 1}\n\n${bodies(Math.floor(at / 5) + 1)[at % 5] ?? ''}\n`,
  );
  return ['---\ntitle: A broker that keeps crashing\n---\n', ...sections].join('\n');
}
