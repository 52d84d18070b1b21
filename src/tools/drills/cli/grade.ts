import { createReadStream } from 'node:fs';
import { scenarioLoaders } from '../../../content/scenario-loaders';
import { csvOf, submissionsIn, type Collected } from '../homework/class-list';
import { decodeText } from '../../../files/decode';
import { FileError } from '../../../files/file-error';
import { HOMEWORK_LIMITS } from '../homework/homework-format';
import { oneLine } from '../../../i18n/user-text';
import { gradeClass } from '../worker/grade';
import { Scenarios } from '../../../worker/scenarios/scenarios';
import { failureOf, Rejection } from '../../../worker/validation/rejection';
import { showingProgress } from '../../../cli/progress';
import {
  CliError,
  codeOf,
  EXIT,
  parseOptions,
  UsageError,
  type Subcommand,
} from '../../../cli/subcommand';

const CAUSES: Readonly<Record<string, string>> = {
  ENOENT: 'There is no such file.',
  EISDIR: 'It is a folder. Name the files in it.',
};

export const subcommand: Subcommand = {
  help: () => `Replays the homework links in some files, or with - in standard input, and prints a CSV:

  name,task,solved,attempts,hints

solved is yes, no, damaged or wrong-name. A file is any text with links in it. If it is a table with a
column "name", a link that carries another name is wrong-name. Attempts and hints are self-reported,
and a determined student can read the answers out of the page's code.

Exits with 0 even if some links are damaged. Exits with 2 if no file has a link, or if one cannot be
read. The other files are still graded.`,

  async run(args, context) {
    const { positionals } = parseOptions(args, {});
    if (positionals.length === 0) throw new UsageError('Name a file with the students’ links.');
    const collected: Collected[] = [];
    let unread = 0;
    for (const name of positionals) {
      try {
        const found = submissionsIn(
          await textOf(name === '-' ? context.stdin : createReadStream(name)),
        );
        if (found.length === 0) context.warn(`isrscope: ${oneLine(name)} has no submission link.`);
        collected.push(...found.slice(0, HOMEWORK_LIMITS.submissions + 1));
      } catch (error) {
        context.warn(`isrscope: ${whyUnread(name, error)}`);
        unread += 1;
      }
    }
    if (unread === positionals.length) return EXIT.badInput;
    try {
      const grades = await showingProgress(context, () =>
        gradeClass(new Scenarios(scenarioLoaders), collected),
      );
      await context.print(csvOf(grades).trimEnd());
    } catch (error) {
      throw error instanceof Rejection ? new CliError(`${failureOf(error).reason}.`) : error;
    }
    return unread > 0 ? EXIT.badInput : EXIT.ok;
  },
};

async function textOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    length += chunk.length;
    if (length > HOMEWORK_LIMITS.classCharacters) throw new Error('It is larger than 20 MB.');
    parts.push(chunk);
  }
  return decodeText(Buffer.concat(parts));
}

function whyUnread(name: string, error: unknown): string {
  if (error instanceof FileError) return error.sentence(oneLine(name));
  const cause = CAUSES[String(codeOf(error))] ?? (error as Error).message;
  return `Cannot read ${oneLine(name)}. ${oneLine(cause)}`;
}
