import { getMany, keys, promisifyRequest, type UseStore } from 'idb-keyval';
import { Superseded, type Change, type KeyValue } from './key-value';

const DATABASE = 'isrscope';
const STORE = 'keyval';

/** The errors of a transaction whose connection was closed before it started or while it ran. */
const CONNECTION_ERRORS = ['InvalidStateError', 'UnknownError', 'AbortError'];

/** IndexedDB through idb-keyval. A write is durable before it resolves: the browser has flushed it to the disk. */
export class IndexedDbKeyValue implements KeyValue {
  private connection: IDBDatabase;

  private constructor(connection: IDBDatabase) {
    this.connection = connection;
  }

  /** Opens the database. Rejects when the browser denies storage. */
  static async open(): Promise<IndexedDbKeyValue> {
    return new IndexedDbKeyValue(await openDatabase());
  }

  keys(): Promise<readonly string[]> {
    return keys<string>(this.store);
  }

  read(wanted: readonly string[]): Promise<readonly unknown[]> {
    return getMany<unknown>([...wanted], this.store);
  }

  async write({ puts, deletes, guard }: Change): Promise<void> {
    // setMany cannot delete, and a truncated log must lose its segments in the same transaction.
    await this.store('readwrite', async (store) => {
      const value: unknown =
        guard === undefined ? null : await promisifyRequest(store.get(guard.key));
      if (guard?.holds(value) === false) throw new Superseded(value);
      for (const [key, text] of puts) store.put(text, key);
      for (const key of deletes) store.delete(key);
      await committed(store.transaction);
    });
  }

  /**
   * Runs a transaction, and repeats it once on a new connection if the connection was lost. Safari closes idle
   * connections, not always with a `close` event. A failed transaction wrote nothing, so repeating it is safe.
   */
  private readonly store: UseStore = async (mode, callback) => {
    // idb-keyval's createStore has no durability option.
    const attempt = async (database: IDBDatabase) =>
      await callback(
        database.transaction(STORE, mode, { durability: 'strict' }).objectStore(STORE),
      );
    const { connection } = this;
    try {
      return await attempt(connection);
    } catch (error) {
      if (!(error instanceof Error && CONNECTION_ERRORS.includes(error.name))) throw error;
      const reopened = await openDatabase();
      this.connection.close();
      this.connection = reopened;
      return await attempt(reopened);
    }
  };
}

/** Resolves when the transaction has committed. Safari aborts without an error when the storage is full. */
function committed(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => {
      resolve();
    };
    transaction.onabort = () => {
      reject(transaction.error ?? new DOMException('', 'QuotaExceededError'));
    };
  });
}

async function openDatabase(): Promise<IDBDatabase> {
  const request = indexedDB.open(DATABASE);
  request.onupgradeneeded = () => {
    request.result.createObjectStore(STORE);
  };
  const database = await promisifyRequest(request);
  // Another tab that wants to delete or upgrade the database must not wait for this one for ever.
  database.onversionchange = () => {
    database.close();
  };
  return database;
}
