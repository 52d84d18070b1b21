import { createStore, entries, set } from 'idb-keyval';
import { expect, test, vi } from 'vitest';
import {
  button,
  command,
  expectAbsent,
  expectSentence,
  expectText,
  find,
  load,
  open,
  savedFile,
  tab,
  textOf,
} from '../testing/user';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

async function branchWith(value: string): Promise<void> {
  await open(`${EXPERIMENT}/refuse`);
  await command('produce', { Records: value, acks: '1' });
}

/** Changes the text of what is stored under the key that ends with `ending`. */
async function tamper(ending: string, from: string | RegExp, to: string): Promise<void> {
  const store = createStore('isrscope', 'keyval');
  const [key = '', value] =
    (await entries<string, unknown>(store)).find(([name]) => name.endsWith(ending)) ?? [];
  // Heads are texts, segments are lists.
  const changed: unknown =
    typeof value === 'string'
      ? value.replace(from, to)
      : JSON.parse(JSON.stringify(value).replace(from, to));
  expect(changed).not.toEqual(value);
  await set(key, changed, store);
}

test.each([
  [
    'a run whose stored logs differ from the replay',
    '/log/1/0',
    'kept',
    'other',
    /(?=.*“other”).*“kept”/,
  ],
  ['a run of a newer version', '', '"version":', '"version":9', 'newer'],
  ['a damaged run', '', /.*/s, '{"nonsense":true}', 'damaged'],
])('%s can be saved as a file and is not modified', async (_, ending, from, to, words) => {
  await branchWith('kept');
  const { hash } = location;
  const runId = hash.split('/')[2] ?? '';
  await load('#/glossary');
  await tamper(ending === '' ? `run/${runId}` : runId + ending, from, to);
  await load(hash);
  await expectText('storage', words);
  expect(await savedFile(button('Save the run as a file', 'storage'))).not.toBe('');
  // A second visit shows the same problem, so nothing was repaired.
  await load(hash);
  await expectText('storage', words);
});

test('if storage is denied, the page says so and the run continues in memory', async () => {
  vi.spyOn(indexedDB, 'open').mockImplementation(() => {
    throw new DOMException('denied', 'SecurityError');
  });
  await branchWith('y');
  await expectText('storage', /storage is unavailable.*lost when you close the tab/);
  await expectSentence('“y”');
});

test('if storage is full, the page says so, the run goes on, and what was stored stays', async () => {
  await branchWith('kept');
  const { hash } = location;
  const full = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  await command('produce', { Records: 'unsaved', acks: '1' });
  await expectText('storage', 'Browser storage is full');
  await expectSentence('“unsaved”');
  full.mockRestore();
  await load(hash);
  await tab('Events');
  await expectText('events', '“kept”');
  expect(textOf(await find('events'))).not.toContain('“unsaved”');
});

test('with full storage, only the user’s own run is said to be lost, and it hides no other warning', async () => {
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  await open(`${EXPERIMENT}/refuse`);
  await expectText('unsaved-work', 'progress and changes may be lost');
  await expectAbsent('storage');
  await command('produce', { Records: 'unsaved', acks: '1' });
  await expectText('storage', 'this run will be lost');
  await find('unsaved-work');
  await open('#/homework');
  await expectAbsent('storage');
  expect(await savedFile(button('Save all my work', 'unsaved-work'))).toContain('unsaved');
});
