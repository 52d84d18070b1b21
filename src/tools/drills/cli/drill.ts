import { drillById, DRILLS } from '../content/drills';
import { DRILL_LIMITS } from '../attempt';
import { filesOf } from '../simulation/files';
import { Incident } from '../simulation/incident';
import { oneLine } from '#base/i18n/user-text';
import { checkReplaceable, writeOwnFile } from '#hosts/cli/own-files';
import { CliError, EXIT, parseOptions, UsageError, type Subcommand } from '#hosts/cli/subcommand';

export const subcommand: Subcommand = {
  help: () => `Writes what an operator would have at the time of a drill's alert, for a tabletop exercise.

  --list          Print the ids of the drills, one to a line
  --variant NAME  Any name. The same name always gives the same variant (1)
  --out DIR       The folder to write to. It replaces only files that isrscope wrote and nobody has changed

It writes each node's logs, describe.txt and metrics.csv. It also writes answer.json, which has the
"fault" and its "brokers", so remove that file before you hand the folder out.`,

  async run(args, context) {
    const { values, positionals } = parseOptions(args, {
      list: { type: 'boolean', default: false },
      variant: { type: 'string', default: '1' },
      out: { type: 'string' },
    });
    const [id, second] = positionals;
    if (values.list) {
      await context.print(DRILLS.map((each) => each.id).join('\n'));
      return EXIT.ok;
    }
    if (id === undefined || second !== undefined) throw new UsageError('Name one drill.');
    const drill = drillById(id);
    if (drill === undefined)
      throw new CliError(`There is no drill “${oneLine(id)}”. See isrscope drill --list.`);
    const { variant, out = '' } = values;
    if (variant.trim() === '' || variant.length > DRILL_LIMITS.nameCharacters)
      throw new UsageError(`Give --variant 1 to ${DRILL_LIMITS.nameCharacters} characters.`);
    if (out === '') throw new UsageError('Name a folder with --out.');
    const files = filesOf(new Incident(drill, variant));
    try {
      checkReplaceable(out, [...files.keys()]);
      for (const [name, text] of files) writeOwnFile(out, name, text);
    } catch (error) {
      throw new CliError(`Cannot write to ${oneLine(out)}: ${(error as Error).message}`);
    }
    context.warn(`Wrote ${files.size} files to ${oneLine(out)}. answer.json has the answer.`);
    return EXIT.ok;
  },
};
