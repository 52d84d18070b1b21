import { createTarDecoder, type ParsedTarEntry } from 'modern-tar';
import type { Entry } from './bundle';
import { blaming, BrokenOff, itemsOf } from './chunks';

/** The entries of a tar file. Each one's content must be read before the next is requested, or it is lost. */
export async function* tarEntries(
  name: string,
  chunks: AsyncGenerator<Uint8Array>,
): AsyncGenerator<Entry> {
  const packed = new ReadableStream<Uint8Array>({
    async pull(controller) {
      const next = await chunks.next();
      if (next.done === true) controller.close();
      // The decoder keeps the chunk, whose buffer may be reused.
      else controller.enqueue(new Uint8Array(next.value));
    },
  });
  const entries = packed.pipeThrough(createTarDecoder({ strict: true }));
  let isEmpty = true;
  for await (const entry of blaming(name, 'damagedArchive', () => itemsOf(entries))) {
    isEmpty = false;
    yield entryOf(name, entry);
    // If the archive is damaged here, the next entry fails too.
    if (!entry.body.locked) await entry.body.cancel().catch(() => undefined);
  }
  // A failed copy can leave nothing but zeros, which is a valid archive.
  if (isEmpty) throw new BrokenOff(name, 'damagedArchive');
}

function entryOf(name: string, { header, body }: ParsedTarEntry): Entry {
  const { name: path, type, size, linkname = '', pax = {} } = header;
  if (type === 'symlink') return { kind: 'link', path, target: linkname };
  // A hard link repeats a member that is read under its first name.
  if (type !== 'file') return { kind: 'other', path };
  if ('GNU.sparse.major' in pax || 'GNU.sparse.size' in pax)
    return { kind: 'skipped', path: pax['GNU.sparse.name'] ?? path, reason: 'unsupportedMethod' };
  const chunks = () => blaming(name, 'damagedArchive', () => itemsOf(body));
  return { kind: 'file', path, bytesToHold: size, chunks };
}
