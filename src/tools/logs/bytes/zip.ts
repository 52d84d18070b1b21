// This entry of zip.js has no worker and no WebAssembly. It inflates with the platform's DecompressionStream.
import {
  ERR_SPLIT_ZIP_FILE,
  Reader,
  TextWriter,
  WARNING_PREPENDED_DATA,
  ZipReader,
  type Entry as ZipEntry,
  type FileEntry,
  type ZipReaderConstructorOptions,
} from '@zip.js/zip.js/lib/zip-core-custom.js';
import type { Entry } from './bundle';
import { blaming, BrokenOff, itemsOf, type Seekable } from './chunks';
import type { Expansion } from './expansion';

const STORED = 0;
const DEFLATED = 8;
const LONGEST_LINK = 4096;
/** The fixed part of an entry in the directory. */
const LISTING_BYTES = 46;

const OPTIONS: ZipReaderConstructorOptions = {
  useWebWorkers: false,
  checkCrc32: true,
  checkOverlappingEntry: true,
  extractAppendedData: true,
  // A path is only shown and never opened.
  filenameValidation: 'tolerant',
};

class SeekableReader extends Reader<Seekable> {
  constructor(private readonly file: Seekable) {
    super(file);
    this.size = file.size;
  }

  override readUint8Array(at: number, length: number): Promise<Uint8Array> {
    return this.file.read(at, Math.max(0, Math.min(length, this.size - at)));
  }
}

/** The entries of a zip file. Their content can be read later, in any order. */
export async function* zipEntries(
  name: string,
  file: Seekable,
  expansion: Expansion,
): AsyncGenerator<Entry> {
  const zip = new ZipReader(new SeekableReader(file), OPTIONS);
  let listedBytes = 0;
  try {
    for await (const entry of zip.getEntriesGenerator()) {
      const { rawFilename, rawExtraField, rawComment } = entry;
      listedBytes += LISTING_BYTES + rawFilename.length + rawExtraField.length + rawComment.length;
      yield await entryOf(entry, expansion);
    }
  } catch (error) {
    const isSplit = error instanceof Error && error.message === ERR_SPLIT_ZIP_FILE;
    throw BrokenOff.from(error, name, isSplit ? 'unsupportedArchive' : 'damagedArchive');
  }
  // zip.js tolerates entries beyond the directory's count and data around the archive, but either can be lost members.
  // Its strict mode would also reject the padding of BSD tar, and what `zip` writes to a pipe.
  if (
    listedBytes < (zip.directoryLength ?? 0) ||
    zip.warnings?.some(({ reason }) => reason === WARNING_PREPENDED_DATA) === true ||
    zip.appendedData?.some((byte) => byte > 32) === true
  )
    throw new BrokenOff(name, 'damagedArchive');
}

async function entryOf(entry: ZipEntry, expansion: Expansion): Promise<Entry> {
  const { filename: path, compressionMethod: method } = entry;
  if (entry.directory) return { kind: 'other', path };
  if (entry.encrypted) return { kind: 'skipped', path, reason: 'encrypted' };
  if (method !== STORED && method !== DEFLATED)
    return { kind: 'skipped', path, reason: 'unsupportedMethod' };
  if (entry.symlink && entry.uncompressedSize <= LONGEST_LINK)
    return { kind: 'link', path, target: await entry.getData(new TextWriter()) };
  const chunks = async function* (member: string) {
    expansion.addPacked(entry.compressedSize);
    const content = blaming(member, 'damagedArchive', () => itemsOf(contentOf(entry)));
    yield* method === STORED ? content : expansion.countingExpanded(content);
  };
  return { kind: 'file', path, bytesToHold: 0, chunks };
}

function contentOf(entry: FileEntry): ReadableStream<Uint8Array> {
  let controller: TransformStreamDefaultController<Uint8Array>;
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>({
    start(given) {
      controller = given;
    },
  });
  // zip.js leaves the stream open if it rejects the entry's header.
  entry.getData(writable).catch((error: unknown) => {
    controller.error(error);
  });
  return readable;
}
