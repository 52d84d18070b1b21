/** A store of texts by key, with atomic writes. This is all that the run store needs from a browser. */
export interface KeyValue {
  keys(): Promise<readonly string[]>;
  /** Values in the order of `keys`; undefined for a missing key. The caller must validate them. */
  read(keys: readonly string[]): Promise<readonly unknown[]>;
  /** Writes a change in one transaction, so a rejection means that nothing was written. Rejects with Superseded if a guard fails. */
  write(change: Change): Promise<void>;
}

export interface Change {
  readonly puts: readonly (readonly [key: string, text: string])[];
  readonly deletes: readonly string[];
  /** Preconditions on stored values, checked in the same transaction. */
  readonly guards?: readonly {
    readonly key: string;
    readonly holds: (value: unknown) => boolean;
  }[];
}

/** A write's guard failed because another tab wrote in the meantime, so the change was not made. */
export class Superseded extends Error {
  constructor(readonly value: unknown) {
    super('stored by another tab in the meantime');
    this.name = 'Superseded';
  }
}
