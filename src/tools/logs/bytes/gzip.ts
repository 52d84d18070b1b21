// Browsers' DecompressionStream rejects a second member, fflate checks no checksum, and pako's `Inflate` class ignores
// whatever follows a member that ends with a chunk. Hence pako's zlib interface.
import {
  Z_NO_FLUSH,
  Z_OK,
  Z_STREAM_END,
  zlibInflate,
  zlibInflateInit2,
  zlibInflateReset,
  ZStream,
} from 'pako';
import { CHUNK_SIZE } from '../limits';
import { BrokenOff, type Chunks } from './chunks';

/** zlib's `windowBits` for the gzip format. */
const GZIP_FORMAT = 16 + 15;

/** Unpacks all members of a gzip file. */
export async function* gunzip(name: string, chunks: Chunks): AsyncGenerator<Uint8Array> {
  const stream = new ZStream();
  zlibInflateInit2(stream, GZIP_FORMAT);
  const output = new Uint8Array(CHUNK_SIZE);
  let status: number = Z_OK;
  for await (const input of chunks) {
    for (let at = 0; at < input.length;) {
      // BSD tar pads what it writes to a pipe with zeros.
      if (status === Z_STREAM_END && input[at] === 0) {
        at++;
        continue;
      }
      if (status === Z_STREAM_END) zlibInflateReset(stream);
      Object.assign(stream, { input, next_in: at, avail_in: input.length - at });
      Object.assign(stream, { output, next_out: 0, avail_out: output.length });
      status = zlibInflate(stream, Z_NO_FLUSH);
      at = stream.next_in;
      if (stream.next_out > 0) yield output.subarray(0, stream.next_out);
      if (status !== Z_OK && status !== Z_STREAM_END) throw new BrokenOff(name, 'damagedArchive');
    }
  }
  if (status !== Z_STREAM_END) throw new BrokenOff(name, 'damagedArchive');
}
