import { Cluster } from '../evidence/cluster/cluster';
import { layoutOf } from '../evidence/cluster/layout';
import type { Brokers } from '../evidence/evidence';
import { doubtText } from '../evidence/explain/doubts';
import { adviceOn, safeToRestart } from '../evidence/explain/restart';
import { readStreams } from '../evidence/read-streams';
import { oneLine } from '../i18n/user-text';
import {
  divertingIncident,
  printableOf,
  type Printable,
  type SharedIncident,
} from './read-incident';
import { inputsOf } from './read-inputs';
import { jsonLines } from './read-json';
import { CLIENT_LOG, countsOf, noticesOf, USABLE_OUTPUT } from './read-notices';
import { textLines } from './read-text';
import { EXIT, parseOptions, UsageError, type Context, type Subcommand } from './subcommand';

const LINES_PER_WRITE = 500;

export const subcommand: Subcommand = {
  help: () => `Reads a real cluster's logs and tool output, and prints what happened to each partition
and which broker can be restarted.

  FILE|DIR   Text or gzip files, folders of them, or - for the standard input. All are read as one cluster.
             An incident file or link from Share is read on its own
  --json     Print each partition's states instead. null is unknown, and leader -1 is none:
             {"partitions": [{"topic": "orders", "partition": 0, "replicas": [1, 2, 3],
               "states": [{"leader": 1, "leaderEpoch": 4, "isr": [1, 2]}]}], "safeToRestart": [3]}
  --in-order Take logs and outputs as given from the oldest to the newest where their times prove no
             order. Otherwise a restart is safe only if it is safe in any order
  --unrecognized
             List the first unrecognized lines of each file on stderr

${USABLE_OUTPUT}

Exits with 2 if no input can be read. Without --json, it exits with 1 if no line is recognized.`,

  async run(args, context) {
    const { values, positionals } = parseOptions(args, {
      json: { type: 'boolean', default: false },
      'in-order': { type: 'boolean', default: false },
      unrecognized: { type: 'boolean', default: false },
    });
    if (positionals.length === 0) {
      throw new UsageError('Name a file or a folder, or - for the standard input.');
    }
    const print = (result: Printable, mayHaveOutput: boolean) =>
      printAll(
        values.json
          ? jsonLines(result.summaries(), () => (mayHaveOutput ? safeBrokers(result) : []))
          : textLines(result),
        context,
      );
    const inputs = inputsOf(positionals, context);
    if (values['in-order'] && inputs.length > positionals.length) {
      throw new UsageError(
        'A folder has no order. With --in-order, name its files from the oldest to the newest.',
      );
    }
    const incidents: SharedIncident[] = [];
    const reading = await readStreams(
      inputs.map((input) => divertingIncident(input, incidents)),
      values['in-order'] ? 'asGiven' : [],
    );
    if (inputs.length === 1 && incidents[0] !== undefined) {
      await print(await printableOf(incidents[0]), true);
      return EXIT.ok;
    }
    const beforePrinting = reading.cluster();
    await print(
      reading,
      beforePrinting.families.some((family) => family === 'describe' || family === 'kcat'),
    );
    for (const { name } of incidents) {
      context.warn(
        `isrscope: Skipped ${oneLine(name)}, because an incident cannot be combined with other input. Read it on its own.`,
      );
    }

    // The limits of a history do not apply to JSON, which has every state.
    const cluster = values.json ? beforePrinting : reading.cluster();
    const { recognisedLines, unrecognisedLines, skipped } = cluster;
    const isAllSkipped = recognisedLines + unrecognisedLines === 0 && skipped.length > 0;
    if (!values.json && !isAllSkipped) await context.print(`\n${countsOf(cluster)}`);
    for (const notice of noticesOf(cluster)) context.warn(`isrscope: ${notice}`);
    for (const doubt of values.json ? cluster.doubts : []) {
      if (doubt.expected !== undefined) context.warn(`isrscope: ${doubtText(doubt)}`);
    }
    for (const { file, line, text } of values.unrecognized ? cluster.unrecognisedSample : []) {
      context.warn(`${oneLine(file)}:${line}: ${oneLine(text)}`);
    }
    if (isAllSkipped) return EXIT.badInput;
    if (reading.partitionCount === 0) {
      const problem =
        cluster.damaged.length > 0
          ? 'No line gives a partition’s state.'
          : recognisedLines === 0
            ? 'No line was recognized.'
            : 'No line names a leader or an ISR.';
      context.warn(`isrscope: ${cluster.hasClientErrors ? CLIENT_LOG : problem} ${USABLE_OUTPUT}`);
    }
    return recognisedLines === 0 && !values.json ? EXIT.failed : EXIT.ok;
  },
};

function safeBrokers(result: Printable): Brokers {
  return safeToRestart(adviceOn(new Cluster(layoutOf(result.partitions()), result.cluster())));
}

/** A section begins with a blank line, which the first one does not need. */
async function printAll(lines: Iterable<string>, context: Context): Promise<void> {
  const batch: string[] = [];
  let isFirst = true;
  for (const line of lines) {
    batch.push(isFirst ? line.trimStart() : line);
    isFirst = false;
    if (batch.length >= LINES_PER_WRITE) await context.print(batch.splice(0).join('\n'));
  }
  if (batch.length > 0) await context.print(batch.join('\n'));
}
