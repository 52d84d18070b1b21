import { Superseded, type Change, type KeyValue } from './key-value';

/** A store in memory, whose values last as long as the worker. */
export class MemoryKeyValue implements KeyValue {
  readonly values = new Map<string, unknown>();

  keys(): Promise<readonly string[]> {
    return Promise.resolve([...this.values.keys()]);
  }

  read(keys: readonly string[]): Promise<readonly unknown[]> {
    return Promise.resolve(keys.map((key) => this.values.get(key)));
  }

  write({ puts, deletes, guards = [] }: Change): Promise<void> {
    const failed = guards.find(({ key, holds }) => !holds(this.values.get(key)));
    if (failed !== undefined) return Promise.reject(new Superseded(this.values.get(failed.key)));
    for (const [key, text] of puts) this.values.set(key, text);
    for (const key of deletes) this.values.delete(key);
    return Promise.resolve();
  }
}
