/**
 * Decides whose each link is, before anything is replayed.
 *
 * Rows with the same name are one student, unless their ids differ. "Yang Li" and "Li Yang" stay two, because a row
 * too many does less harm than a missing one. A link outside a table joins the listed student whom it alone fits best.
 */
import { greatest, group } from 'd3';
import { LinkError } from '../../../files/share-code';
import type { ClassList, Entry, Problem } from './class-list';
import { readSubmission, type Submission } from './homework-format';
import { FIT, fitOf, haveOtherAccents, spellingsOf, type Spellings } from './names';

export interface Place {
  /** Empty for a pasted text. */
  readonly file: string;
  readonly line: number;
}

interface Unused extends Place {
  readonly problem: Problem;
  /** The row's name or the mail's sender, if there is one. */
  readonly who: string;
}

export interface Link extends Place {
  readonly code: string;
  readonly submission: Submission;
  /** It is `different` too if it fits a classmate better. */
  readonly name: 'fits' | 'partial' | 'ambiguous' | 'different';
  /** The classmates whom its name fits at least as well. */
  readonly alsoFits: readonly string[];
}

/** Without a listed name and a link, this stands for a damaged link of an unknown student. */
export interface Student extends Place {
  readonly listName: string | null;
  readonly id: string;
  /** No two have the same code. */
  readonly links: Link[];
  readonly problems: Problem[];
}

export interface Roster {
  readonly files: readonly (Pick<ClassList, 'nameColumns' | 'ignoredLines'> & {
    readonly file: string;
    readonly hasLinks: boolean;
  })[];
  readonly students: readonly Student[];
  readonly unused: readonly Unused[];
  /** Copies of a link that its student had already handed in. */
  readonly repeats: number;
  /** The title of the homework that most links are for. */
  readonly title: string;
}

type Person = Student & { readonly spellings: Spellings };

export async function rosterOf(lists: readonly (ClassList & { file: string })[]): Promise<Roster> {
  const known = new Map<string, Person[]>();
  const person = (name: string, place: Place, entry: Entry): Person => {
    const { name: listName = null, id = '' } = entry;
    const spellings = spellingsOf(name);
    const key = JSON.stringify([listName === null, spellings[0]?.join('')]);
    const similar = known.get(key) ?? [];
    const namesakes = similar.filter((one) => !haveOtherAccents(nameOf(one), name));
    // Two files can use different kinds of id.
    const found =
      namesakes.find((one) => one.id === id) ??
      namesakes.find((one) => id === '' || one.id === '' || one.file !== place.file);
    if (found !== undefined) return found;
    const added = { ...place, listName, id, spellings, links: [], problems: [] };
    known.set(key, [...similar, added]);
    return added;
  };
  const all = lists.flatMap(({ file, entries, hasOnlyUrls = false }) =>
    entries.map((entry) => {
      const place = { file, line: entry.line };
      const row = entry.name === undefined ? undefined : person(entry.name, place, entry);
      return { entry, place, row, hasOnlyUrls };
    }),
  );
  const listed = [...known.values()].flat();
  const students = new Set<Student>();
  const unused: (Unused & { row: Student | undefined })[] = [];
  let repeats = 0;
  for (const { entry, place, row, hasOnlyUrls } of all) {
    const { code = '' } = entry;
    const read = entry.problem ?? (await readSubmission(code).catch(problemOf));
    if (typeof read === 'string') {
      unused.push({ ...place, problem: read, who: entry.name ?? entry.sender ?? '', row });
      const student: Student = row ?? { ...place, listName: null, id: '', links: [], problems: [] };
      student.problems.push(read);
      if (row !== undefined || hasOnlyUrls || code !== '' || read === 'cutShort')
        students.add(student);
      continue;
    }
    const { owner, ...match } = matchOf(read.name, row, listed);
    const student = owner ?? person(read.name, place, entry);
    students.add(student);
    if (student.links.some((link) => link.code === code)) repeats += 1;
    else student.links.push({ ...place, ...match, code, submission: read });
  }
  const links = [...students].flatMap((student) => student.links);
  const titles = group(links, ({ submission }) => submission.title);
  return {
    files: lists.map(({ file, nameColumns, ignoredLines, entries }) => ({
      file,
      nameColumns,
      ignoredLines,
      hasLinks: entries.some(({ code, problem }) => code !== undefined || problem === 'cutShort'),
    })),
    students: [...students],
    // An empty row is no problem once another file has supplied its link.
    unused: unused.flatMap(({ row, ...one }) =>
      one.problem === 'rowWithoutLink' && row?.links.some(({ file }) => file !== one.file)
        ? []
        : one,
    ),
    repeats,
    title: greatest(titles, ([, its]) => its.length)?.[0] ?? '',
  };
}

function problemOf(error: unknown): Problem {
  if (!(error instanceof LinkError)) throw error;
  return error.problem === 'newer' ? 'newer' : 'altered';
}

function matchOf(
  name: string,
  row: Person | undefined,
  listed: readonly Person[],
): Pick<Link, 'name' | 'alsoFits'> & { owner: Person | undefined } {
  const spellings = spellingsOf(name);
  const fit = (one: Person): number => fitOf(one.spellings, spellings);
  if (row !== undefined && fit(row) === FIT.same) return { owner: row, name: 'fits', alsoFits: [] };
  const fits = listed.map(fit);
  const bestFit = Math.max(FIT.partial, ...fits);
  const best = listed.filter((_, at) => fits[at] === bestFit);
  const owner = row ?? (best.length === 1 && bestFit > FIT.partial ? best[0] : undefined);
  const alsoFits = best.filter((one) => one !== owner).map(nameOf);
  if (owner !== undefined && !best.includes(owner)) return { owner, alsoFits, name: 'different' };
  if (alsoFits.length > 0) return { owner, alsoFits, name: 'ambiguous' };
  const isPartial = owner !== undefined && bestFit === FIT.partial;
  return { owner, alsoFits, name: isPartial ? 'partial' : 'fits' };
}

/** Empty for an unknown student. */
export function nameOf({ listName, links }: Student): string {
  return listName ?? links[0]?.submission.name ?? '';
}
