import type { SkipReason } from '../evidence';
import { LIMITS } from '../limits';
import type { LineBuffer } from '../text/line-buffer';
import { METADATA, readBundle, type Entry } from './bundle';
import { blaming, BrokenOff, concatenate, readAhead, type Chunks, type Seekable } from './chunks';
import { decodeInto } from './decode';
import { Expansion } from './expansion';
import { gunzip } from './gzip';
import { contentOf, HEAD_BYTES, type Content } from './sniff';
import { tarEntries } from './tar';
import { zipEntries } from './zip';

const TAR_NAME = /\.(?:tgz|tar(?:\.gz)?)$/i;
/** Only the first part of a split archive has a signature, and any other can begin with the text of a stored member. */
const PART_NAME = /\.(?:z\d{2,}|(?:zip|7z|tgz|tar(?:\.gz)?)\.(?:\d{3}|a[a-z]))$/i;

export interface StreamInput {
  readonly name: string;
  chunks(): Chunks;
  /** A zip file lists its members at its end, so without this it has to fit into memory. */
  readonly seekable?: Seekable;
}

/** Where the files of an input go. */
export interface Destination {
  /** Begins a file. The one before it has ended. */
  linesOf(name: string): LineBuffer;
  skip(name: string, reason: SkipReason): void;
  /** Returns whether the zip or tar file is to be read. */
  beginBundle(): boolean;
  endBundle(): void;
}

/** What a file is inside. Each layer may appear only once. */
interface Layers {
  readonly gzip: boolean;
  readonly bundle: boolean;
}

/** Unpacks, decodes or skips one input. */
export async function readInput(input: StreamInput, destination: Destination): Promise<void> {
  const expansion = new Expansion(input.name);
  /** A failure reaches every layer and member that depends on it, and is reported once. */
  const reported = new Set<string>();

  async function read(name: string, chunks: Chunks, layers: Layers): Promise<void> {
    try {
      await readOrSkip(name, generatorOf(chunks), layers);
    } catch (error) {
      if (!(error instanceof BrokenOff)) throw error;
      if (!reported.has(error.message)) destination.skip(error.file, error.reason);
      reported.add(error.message);
    }
  }

  async function readOrSkip(name: string, source: AsyncGenerator<Uint8Array>, layers: Layers) {
    try {
      const { head, chunks } = await readAhead(source, HEAD_BYTES);
      const content = contentByName(name, contentOf(head.subarray(0, HEAD_BYTES)));
      const reason = await readAs(content, name, chunks, layers);
      if (reason === null) return;
      // It still counts as a file.
      destination.linesOf(name);
      destination.skip(name, reason);
      // Damage can make a file look binary, and only its end tells. A large file on its own is not worth the time.
      if ((layers.bundle && !layers.gzip) || head.length < HEAD_BYTES) await drain(chunks);
    } finally {
      await source.return(undefined);
    }
  }

  /** Returns why the file was not read at all, or null. */
  async function readAs(
    content: Content,
    name: string,
    chunks: Chunks,
    layers: Layers,
  ): Promise<SkipReason | null> {
    if (METADATA.test(name)) return content === 'binary' ? content : null;
    const isInput = !layers.gzip && !layers.bundle;
    const packed = () => (isInput ? expansion.countingPacked(chunks) : generatorOf(chunks));
    switch (content) {
      case 'binary':
      case 'unsupportedArchive':
        return content;
      case 'gzip':
        if (layers.gzip) return 'nestedArchive';
        await read(name, expansion.countingExpanded(gunzip(name, packed())), {
          ...layers,
          gzip: true,
        });
        return null;
      case 'zip':
      case 'tar': {
        if (layers.bundle) return 'nestedArchive';
        if (!destination.beginBundle()) return 'unsupportedArchive';
        if (content === 'tar') await readMembers(name, tarEntries(name, packed()));
        else {
          const file =
            isInput && input.seekable ? guarded(name, input.seekable) : await inMemory(chunks);
          if (file === null) return 'largeZipStream';
          await readMembers(name, zipEntries(name, file, expansion));
        }
        return null;
      }
      case 'utf-8':
      case 'utf-16le':
      case 'utf-16be':
        await decodeInto(destination.linesOf(name), chunks, content);
        return null;
    }
  }

  async function readMembers(name: string, entries: AsyncIterable<Entry>): Promise<void> {
    try {
      await readBundle(name, entries, {
        read: (member, chunks) => read(member, chunks, { gzip: false, bundle: true }),
        skip: (member, reason) => {
          destination.skip(member, reason);
        },
      });
    } finally {
      destination.endBundle();
    }
  }

  const chunks = blaming(input.name, 'unreadable', () => input.chunks());
  await read(input.name, chunks, { gzip: false, bundle: false });
}

/** An archive that is damaged at its start, or a part of one, looks like any other file, which would raise no doubt. */
function contentByName(name: string, content: Content): Content {
  if (METADATA.test(name) || (content !== 'binary' && !content.startsWith('utf'))) return content;
  if (PART_NAME.test(name)) return 'unsupportedArchive';
  if (/\.zip$/i.test(name)) return 'zip';
  return content === 'binary' && TAR_NAME.test(name) ? 'tar' : content;
}

async function* generatorOf(chunks: Chunks): AsyncGenerator<Uint8Array> {
  yield* chunks;
}

async function drain(chunks: Chunks): Promise<void> {
  const rest = generatorOf(chunks);
  while ((await rest.next()).done !== true);
}

/** Tells a file that cannot be read from an archive that is damaged. */
function guarded(name: string, file: Seekable): Seekable {
  return {
    size: file.size,
    read: (at, length) =>
      file.read(at, length).catch(() => Promise.reject(new BrokenOff(name, 'unreadable'))),
  };
}

/** Null if the file is too large. */
async function inMemory(chunks: Chunks): Promise<Seekable | null> {
  const parts: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of chunks) {
    if ((size += chunk.length) > LIMITS.heldZipBytes) return null;
    parts.push(new Uint8Array(chunk));
  }
  const bytes = concatenate(parts);
  return { size, read: (at, length) => Promise.resolve(bytes.slice(at, at + length)) };
}
