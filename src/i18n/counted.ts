import { number } from './format';

/** For English messages: `1 partition has`, `1,200 partitions have`. */
export function counted(count: number, one: string, several = `${one}s`): string {
  return `${number(count)} ${count === 1 ? one : several}`;
}
