import { createReadStream } from 'node:fs';
import { scenarioLoaders } from '#content/scenario-loaders';
import { decodeClassList } from '../homework/decode-class-list';
import { countsOf, filesOf, notesOf, placeOf } from '../homework/class-report';
import { csvByStudent, csvByTask } from '../homework/grades';
import classReport from '#texts/class-report';
import { nameOf, type Roster } from '../homework/roster';
import type { Source } from '../worker/protocol';
import { FileError } from '#documents/files/file-error';
import { HOMEWORK_LIMITS } from '../homework/homework-format';
import { oneLine } from '#base/i18n/user-text';
import { gradeClass, readClass } from '../worker/grade';
import { Scenarios } from '#worker/lessons/scenarios';
import { failureOf, Rejection } from '#analysis/validation/rejection';
import { showingProgress } from '#hosts/cli/progress';
import {
  CliError,
  codeOf,
  EXIT,
  parseOptions,
  UsageError,
  type Subcommand,
} from '#hosts/cli/subcommand';

const CAUSES: Readonly<Record<string, string>> = {
  ENOENT: 'There is no such file.',
  EISDIR: 'It is a folder. Name the files in it.',
};

export const subcommand: Subcommand = {
  help: () => `Replays the homework links in some files, or with - in standard input, and prints a CSV:

  name,task,solved,attempts,hints,points

solved is yes, no, damaged, missing for a row without a link, or wrong-name for a link with another name.
points is what the task adds to the student's total: 1 if it is solved, also in a link with another name.
If a student handed in several links for one homework, each task's best result counts. Links for
several homeworks are graded separately, and the CSV then ends with a column "homework".

  --by-student   Print one row for each student and homework: the list's name, the link's name, each
                 task with a drill's diagnosis and repair, a total, and notes. A differing name is
                 noted and still graded.

A file is any text with links in it, or email saved as .eml or .mbox. If it is a table with a column
such as "Name" or "Student", or with "First name" and "Last name", each link's name is compared with
its row's. Word order, initials, accents, spacing and punctuation do not matter.

Standard error first gives the number of links and students, the name column, and the line of each
row or link that cannot be used. Grading cannot read Office files, Outlook's .msg files, or links
that an email filter has replaced with its own.

Attempts and hints are self-reported, and a determined student can read the answers out of the
page's code.

Exits with 0 even if some links are damaged. Exits with 2 if no file has a link, or if one cannot be
read. The other files are still graded.`,

  async run(args, context) {
    const { positionals, values } = parseOptions(args, { 'by-student': { type: 'boolean' } });
    const isByStudent = values['by-student'] === true;
    if (positionals.length === 0) throw new UsageError('Name a file with the students’ links.');
    const sources: Source[] = [];
    let unread = 0;
    for (const name of positionals) {
      try {
        const text = await textOf(name === '-' ? context.stdin : createReadStream(name));
        sources.push({ file: name === '-' ? '' : name, text });
      } catch (error) {
        context.warn(`isrscope: ${whyUnread(name, error)}`);
        unread += 1;
      }
    }
    if (unread === positionals.length) return EXIT.badInput;
    try {
      const roster = await readClass(sources);
      for (const line of reportOf(roster)) context.warn(line);
      const results = await showingProgress(context, () =>
        gradeClass(new Scenarios(scenarioLoaders), roster),
      );
      await context.print((isByStudent ? csvByStudent : csvByTask)(roster, results).trimEnd());
    } catch (error) {
      throw error instanceof Rejection ? new CliError(`${failureOf(error).reason}.`) : error;
    }
    return unread > 0 ? EXIT.badInput : EXIT.ok;
  },
};

function reportOf(roster: Roster): string[] {
  return [
    countsOf(roster),
    ...filesOf(roster),
    ...roster.unused.map((one) => `${placeOf(one, one.who)}: ${classReport()[one.problem]}`),
    ...roster.students.flatMap((student) => {
      const all = student.links.length > 0 ? roster.homeworks : [];
      const notes = [...new Set(all.flatMap((homework) => notesOf(student, roster, homework)))];
      return notes.length > 0 ? `${placeOf(student, nameOf(student))}: ${notes.join(' ')}` : [];
    }),
  ];
}

async function textOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    length += chunk.length;
    if (length > HOMEWORK_LIMITS.classCharacters) throw new Error('It is larger than 20 MB.');
    parts.push(chunk);
  }
  return decodeClassList(Buffer.concat(parts));
}

function whyUnread(name: string, error: unknown): string {
  if (error instanceof FileError) return error.sentence(oneLine(name));
  const cause = CAUSES[String(codeOf(error))] ?? (error as Error).message;
  return `Cannot read ${oneLine(name)}. ${oneLine(cause)}`;
}
