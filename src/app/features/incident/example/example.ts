import type { ReadInput } from '../reading/protocol';

const files = import.meta.glob<string>('./*.txt', {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** Unchanged lines of the recorded cluster `elr-election`. `broker-1.server.txt` stands for `broker-1/server.log`. */
export const EXAMPLE: readonly ReadInput[] = Object.entries(files).map(([path, text]) => ({
  name: path.slice(2).replace(/\.([\w-]+)\.txt$/, '/$1.log'),
  text,
}));
