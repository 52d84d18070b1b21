// Writes zip and tar files in the variants that common programs produce.
import { Buffer } from 'node:buffer';
import { gzipSync } from 'node:zlib';

export interface ZipStyle {
  readonly method?: number;
  readonly flags?: number;
  readonly descriptor?: 'signed' | 'bare';
  readonly isZip64?: boolean;
}

export interface Member {
  readonly name: string;
  /** For a link, its target. */
  readonly data: string | Buffer;
  readonly isLink?: boolean;
  readonly style?: ZipStyle;
}

/** Little-endian numbers, each with its width in bytes. */
function fields(...values: (readonly [width: number, value: number])[]): Buffer {
  return Buffer.concat(
    values.map(([width, value]) => {
      const bytes = Buffer.alloc(width);
      bytes.writeUintLE(value, 0, Math.min(width, 6));
      return bytes;
    }),
  );
}

export function zipOf(members: readonly Member[], common: ZipStyle = {}): Buffer {
  const entries: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  for (const member of members) {
    const { method = 8, flags = 0, descriptor, isZip64 = false } = member.style ?? common;
    const [name, data] = [Buffer.from(member.name), Buffer.from(member.data)];
    // A gzip file has the deflated data and its checksum.
    const gzip = gzipSync(data);
    const packed = method === 8 ? gzip.subarray(10, -8) : data;
    const crc = gzip.readUint32LE(gzip.length - 8);
    const kind = fields([2, 45], [2, flags | (descriptor ? 8 : 0)], [2, method], [4, 0]);
    const sizes = (width: number) => fields([4, crc], [width, packed.length], [width, data.length]);
    const [size, packedSize] = descriptor ? [0, 0] : [data.length, packed.length];
    const extra = isZip64 ? fields([2, 1], [2, 16], [8, size], [8, packedSize]) : fields();
    const entry = Buffer.concat([
      fields([4, 0x04034b50]),
      kind,
      fields([4, descriptor ? 0 : crc]),
      isZip64 ? Buffer.alloc(8, 255) : fields([4, packedSize], [4, size]),
      fields([2, name.length], [2, extra.length]),
      name,
      extra,
      packed,
      descriptor === 'signed' ? fields([4, 0x08074b50]) : fields(),
      descriptor ? sizes(isZip64 ? 8 : 4) : fields(),
    ]);
    const mode = member.isLink === true ? 0o120777 : 0o100644;
    directory.push(
      fields([4, 0x02014b50], [2, 0x31e]),
      kind,
      sizes(4),
      fields([2, name.length], [10, 0], [2, mode], [4, offset]),
      name,
    );
    entries.push(entry);
    offset += entry.length;
  }
  const listed = Buffer.concat(directory);
  const count = members.length;
  const zip64End = [
    fields([4, 0x06064b50], [8, 44], [2, 45], [2, 45], [8, 0], [8, count], [8, count]),
    fields([8, listed.length], [8, offset]),
    fields([4, 0x07064b50], [4, 0], [8, offset + listed.length], [4, 1]),
  ];
  return Buffer.concat([
    ...entries,
    listed,
    ...(common.isZip64 === true ? zip64End : []),
    fields([4, 0x06054b50], [4, 0], [2, count], [2, count]),
    fields([4, listed.length], [4, offset], [2, 0]),
  ]);
}

type TarFormat = 'gnu' | 'pax' | 'ustar' | 'v7';

export function tarOf(members: readonly Member[], format: TarFormat = 'gnu'): Buffer {
  function entry(name: string, type: string, content: string | Buffer, prefix = ''): Buffer {
    const data = Buffer.from(type === '2' ? '' : content);
    const bytes = Buffer.alloc(512 + 512 * Math.ceil(data.length / 512));
    bytes.write(name, 0, 100);
    bytes.write(data.length.toString(8).padStart(11, '0'), 124);
    bytes.write(`        ${type}${type === '2' ? content.toString() : ''}`, 148);
    if (format !== 'v7') bytes.write(format === 'gnu' ? 'ustar  ' : 'ustar\x0000', 257);
    bytes.write(prefix, 345);
    const sum = bytes.reduce((total, byte) => total + byte, 0);
    bytes.write(`${sum.toString(8).padStart(6, '0')}\0`, 148);
    data.copy(bytes, 512);
    return bytes;
  }

  const entries = members.flatMap(({ name, data, isLink = false }) => {
    const type = isLink ? '2' : name.endsWith('/') ? '5' : '0';
    const length = Buffer.byteLength(name);
    if (length <= 100) return [entry(name, type, data)];
    const slash = name.lastIndexOf('/');
    if (format === 'ustar') return [entry(name.slice(slash + 1), type, data, name.slice(0, slash))];
    return [
      format === 'gnu'
        ? entry('././@LongLink', 'L', `${name}\0`)
        : entry('PaxHeader', 'x', `13 mtime=1.5\n${length + 10} path=${name}\n`),
      entry(name, type, data),
    ];
  });
  return Buffer.concat([...entries, Buffer.alloc(1024)]);
}
