// Gzip members are read. An archive inside a bundle, an encrypted or sparse member, a zip method other than deflate or
// store, a link to a file outside the bundle and any damage are reported, and rule out every yes.

import type { SkipReason } from '../evidence';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { inFolderOrder } from './folder-order';
import { IGNORING_SINK, type ByteSink } from './sink';

/** What macOS, Windows, KDE and `jar` add to a folder or an archive. */
export const METADATA =
  /(?:^|[/\\])(?:__MACOSX(?:[/\\]|$)|(?:\._[^/\\]*|META-INF[/\\]MANIFEST\.MF|\.DS_Store|\.localized|\.directory|[Dd]esktop\.ini|Thumbs\.db)$)|Zone\.Identifier$/;
const LONGEST_PATH = 1000;

interface HeldMember {
  readonly path: string;
  readonly parts: Uint8Array[];
  bytes: number;
  isComplete: boolean;
}

/**
 * The members of a zip or tar file. An archive lists them in any order, but the order of files matters, for example among
 * the dumps of one metadata log. Members are therefore held until the archive ends, and then read in the order of their
 * names, as a folder is. While they take too much memory, the largest is read at once.
 */
export class Bundle {
  private readonly held = new Set<HeldMember>();
  private bytes = 0;
  /** The open member, which is either held or being read. */
  private holding: HeldMember | null = null;
  private reading = IGNORING_SINK;
  private wantsMore = false;
  private entries = 0;
  private readonly paths = new Set<string>();
  private readonly smallMembers = new Map<string, HeldMember>();
  private readonly links = new Map<string, string>();

  constructor(
    private readonly name: string,
    private readonly open: (name: string) => ByteSink,
    private readonly skip: (name: string, reason: SkipReason) => void,
  ) {}

  /** Counts an entry of any kind. */
  admitsEntry(): boolean {
    if (++this.entries <= LIMITS.bundleEntries) return true;
    this.skip(this.name, 'tooManyMembers');
    return false;
  }

  /** An entry without content of its own, such as a directory. */
  addOther(printed: string): void {
    this.paths.add(pathOf(printed));
  }

  addLink(printed: string, target: string): void {
    this.links.set(pathOf(printed), detach(target.slice(0, LONGEST_PATH)));
  }

  /** A zip file says only at its end that a member's content is the target of a link. */
  turnIntoLink(printed: string): void {
    const path = pathOf(printed);
    const member = this.smallMembers.get(path);
    if (member === undefined || !this.held.delete(member)) return;
    const bytes = Uint8Array.from(member.parts.flatMap((part) => [...part]));
    this.addLink(path, new TextDecoder().decode(bytes));
  }

  skipMember(printed: string, reason: SkipReason): void {
    this.addOther(printed);
    if (isFile(printed)) this.skip(this.nameOf(pathOf(printed)), reason);
  }

  beginMember(printed: string): void {
    this.addOther(printed);
    if (!isFile(printed)) return;
    this.holding = { path: pathOf(printed), parts: [], bytes: 0, isComplete: false };
    this.held.add(this.holding);
  }

  /** Without an open member, the bytes are ignored. */
  push(bytes: Uint8Array): void {
    const member = this.holding;
    if (member === null) {
      if (this.wantsMore) this.wantsMore = this.reading.push(bytes);
      return;
    }
    if (bytes.length === 0) return;
    member.parts.push(new Uint8Array(bytes));
    member.bytes += bytes.length;
    this.bytes += bytes.length;
    while (this.bytes > LIMITS.heldBundleBytes) {
      let largest: HeldMember = member;
      for (const each of this.held) if (each.bytes > largest.bytes) largest = each;
      this.beginReading(largest);
      if (largest !== member) this.endReading(largest.isComplete);
      else {
        this.holding = null;
        return;
      }
    }
  }

  endMember(isComplete: boolean): void {
    const member = this.holding;
    this.holding = null;
    if (member === null) {
      this.endReading(isComplete);
      return;
    }
    member.isComplete = isComplete;
    if (member.bytes <= LONGEST_PATH) this.smallMembers.set(member.path, member);
  }

  /** `isWhole` is false if a member may be missing, which a link then cannot be blamed for. */
  end(isWhole: boolean): void {
    this.endMember(false);
    for (const member of inFolderOrder(this.held, ({ path }) => path)) {
      this.beginReading(member);
      this.endReading(member.isComplete);
    }
    if (isWhole && this.entries <= LIMITS.bundleEntries) this.reportBrokenLinks();
  }

  private beginReading(member: HeldMember): void {
    this.held.delete(member);
    this.bytes -= member.bytes;
    this.reading = this.open(this.nameOf(member.path));
    this.wantsMore = member.parts.splice(0).every((part) => this.reading.push(part));
  }

  private endReading(isComplete: boolean): void {
    this.reading.end(isComplete);
    this.reading = IGNORING_SINK;
    this.wantsMore = false;
  }

  /** A link to another member adds nothing. Any other link stands for a file that was not packed. */
  private reportBrokenLinks(): void {
    const { links, paths } = this;
    if (links.size === 0) return;
    // An archive need not list its directories. The loop also visits the parents that it adds.
    for (const path of paths) if (paths.size < 10 * LIMITS.bundleEntries) paths.add(parentOf(path));
    for (const [path, target] of links) {
      if (!METADATA.test(path) && !this.leadsToMember(parentOf(path), target))
        this.skip(this.nameOf(path), 'brokenLink');
    }
  }

  private leadsToMember(from: string, target: string): boolean {
    if (target.startsWith('/')) return false;
    let path = from;
    for (const part of target.split('/')) {
      if (part === '..' && path === '') return false;
      if (part === '..') path = parentOf(path);
      else if (part !== '' && part !== '.') path = path === '' ? part : `${path}/${part}`;
      // The next link is checked by itself.
      if (this.links.has(path)) return true;
    }
    return this.paths.has(path);
  }

  private nameOf(path: string): string {
    return `${this.name}/${path}`;
  }
}

function isFile(printed: string): boolean {
  return !/[/\\]$/.test(printed) && !METADATA.test(pathOf(printed));
}

/** The path is only shown and never opened, so `..` may stay. */
function pathOf(printed: string): string {
  const parts = printed.slice(-LONGEST_PATH).split(/[/\\]/);
  return detach(parts.filter((part) => part !== '' && part !== '.').join('/'));
}

function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
