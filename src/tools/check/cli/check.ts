import { ROW_IDS, verdictOf, type RowId } from '../result';
import type { CheckSettings } from '../settings';
import { lacksDisks } from '../uncertainty';
import { likelyName } from '#documents/files/names';
import { oneLine } from '#base/i18n/user-text';
import { grouped } from '#base/i18n/words';
import { judgeTable, runSearches, type JudgedRow } from './check-jobs';
import { clearsElr } from '../settings';
import { dependenceText, fixLine, jsonOf, tableLines } from './check-output';
import {
  SETTING_OPTIONS,
  settingsFrom,
  withSwitchValues,
  type ChosenSettings,
} from './check-settings';
import { caveatsOf, settingLines, settingsJson } from './check-settings-output';
import {
  EXIT,
  parseOptions,
  UsageError,
  type Context,
  type Subcommand,
} from '#hosts/cli/subcommand';

export const subcommand: Subcommand = {
  help: () => `Searches the Kafka model for failures in which a configuration loses acknowledged records.

  FILE...                Properties, YAML, JSON, a producer's code or the output of Kafka's tools, or - for the
                         standard input. The options override them, and settle what they leave uncertain
  LINK                   A link to Check a configuration, in quotes, in the place of FILE
  --replicas N           The replication factor (3)
  --zones N              Brokers and voters go round-robin over the zones (3)
  --min-isr N            min.insync.replicas (2)
  --acks 0|1|all         The producer's acks (all)
  --idempotence true|false
                         enable.idempotence (true with acks=all)
  --unclean [true|false] unclean.leader.election.enable (false)
  --elr [true|false]     Eligible Leader Replicas (true from Kafka 4.1 on)
  --mode kraft|zookeeper What stores the metadata, in Kafka 2.8 to 3.9 (kraft from 3.3 on)
  --controllers dedicated|combined|mixed
                         Whether the voters share the brokers' processes (dedicated). mixed is combined, in a
                         cluster that also has brokers that are no voters
  --voters N             The size of the controller quorum (3, or with combined controllers at most --replicas)
  --kafka VERSION        A Kafka version from 0.10 on (4.4)
  --topic NAME, --producer NAME
                         Which of the file's topics or producers to check (the least safe)
  --settings-only        Print the settings and which of them are uncertain, without searching
  --json                 Print {"rows":[{"id":"one-crash","loss":false,"writes":"paused","runsTried":1234}]}.
                         loss is "unknown" if it depends on an uncertain setting or the search reached its limit,
                         and null if the row does not apply
  --fail-on-loss ID,...  Exit with 1 if one of these rows can lose records, or that is unknown

The rows are ${ROW_IDS.slice(0, 6).join(', ')},
${ROW_IDS.slice(6).join(', ')}.`,

  async run(args, context) {
    const { values, positionals } = parseOptions(withSwitchValues(args), {
      ...SETTING_OPTIONS,
      json: { type: 'boolean', default: false },
      'settings-only': { type: 'boolean', default: false },
      'fail-on-loss': { type: 'string', multiple: true, default: [] },
    });
    const guarded = values['fail-on-loss'].flatMap((list) => list.split(',')).map(rowIdOf);
    if (values['settings-only'] && guarded.length > 0)
      throw new UsageError('--fail-on-loss needs the search, so leave out --settings-only.');
    const chosen = await settingsFrom(positionals, values, context);
    const { settings, alternatives } = chosen;
    for (const caveat of values.json ? caveatsOf(settings) : [])
      context.warn(`isrscope: ${caveat}`);
    if (values['settings-only']) {
      await context.print(
        values.json ? JSON.stringify(settingsJson(chosen)) : settingLines(chosen).join('\n'),
      );
      return EXIT.ok;
    }

    const rows = await judgeTable(settings, alternatives, context);
    if (values.json) await context.print(jsonOf(chosen, rows));
    else {
      await context.print(tableLines(chosen, rows).join('\n'));
      await printFixes(chosen, rows, context);
    }
    return verdictCode(settings, rows, guarded, context);
  },
};

async function printFixes(
  { settings, alternatives }: ChosenSettings,
  rows: readonly JudgedRow[],
  context: Context,
): Promise<void> {
  const jobs = rows
    .filter(({ result, dependence }) => verdictOf(result, dependence) === 'loss')
    .map(({ result: { id } }) => ({ id, settings }));
  const fixes = await runSearches('fix', jobs, context);
  const lines = jobs.flatMap(({ id }, index) => {
    const found = fixes[index];
    if (found === undefined) return [];
    const needsDisks = found.fix.kind === 'found' && lacksDisks(id, alternatives);
    return `  ${id}: ${fixLine(settings, id, found.fix)}${needsDisks ? ' That also requires persistent storage.' : ''}`;
  });
  if (fixes.some(({ fix }) => fix.kind === 'found' && clearsElr(settings, fix.change)))
    lines.push(
      'Change min.insync.replicas only while every partition has a leader, because the change clears the ELR.',
    );
  if (lines.length > 0) await context.print(['', 'Safer settings', ...lines].join('\n'));
}

function rowIdOf(text: string): RowId {
  const id = ROW_IDS.find((known) => known === text.trim());
  if (id !== undefined) return id;
  const likely = likelyName(text, ROW_IDS);
  const advice =
    likely === undefined ? `The rows are ${ROW_IDS.join(', ')}.` : `You may mean “${likely}”.`;
  throw new UsageError(`--fail-on-loss names “${oneLine(text)}”, which is no row. ${advice}`);
}

/** Reports the guarded rows that are not known to be safe, and returns the exit code. */
export function verdictCode(
  settings: CheckSettings,
  rows: readonly JudgedRow[],
  guarded: readonly RowId[],
  context: Pick<Context, 'warn'>,
): number {
  let code: number = EXIT.ok;
  for (const judged of rows.filter(({ result }) => guarded.includes(result.id))) {
    const row = judged.result;
    const doubt = dependenceText(settings, judged);
    if (doubt !== null) {
      code = EXIT.failed;
      context.warn(`isrscope: ${row.id}: ${doubt}`);
      continue;
    }
    if (row.verdict === 'no-loss') continue;
    if (row.verdict === 'not-applicable') {
      context.warn(
        `isrscope: ${row.id} was not searched: it needs ${row.replicasNeeded} replicas.`,
      );
      continue;
    }
    code = EXIT.failed;
    context.warn(
      row.verdict === 'loss'
        ? `isrscope: Acknowledged records can be lost in ${row.id}.`
        : `isrscope: The search of ${row.id} reached its limit after ${grouped(row.states)} states, so a loss is still possible.`,
    );
  }
  return code;
}
