import { expect, test, vi } from 'vitest';
import { scenarios } from '#content/catalogue';
import { COURSE } from '#content/course/order';
import { learnEntryOf } from './entries';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { breaking, lesson } from '../testing/lesson';
import { openTab } from '../testing/worlds';

const entries = scenarios.map(learnEntryOf);
const entry = (id: string) => entries.find((each) => each.id === id);

test('the course has its lessons in order, and each takes three to five minutes', () => {
  const course = entries.filter(({ group }) => group === 'course');
  expect(course.map(({ id }) => id)).toEqual(COURSE);
  expect(course.filter(({ minutes }) => minutes < 3 || minutes > 5)).toEqual([]);
});

test('the version comes from the configuration', () => {
  expect(entry('slow-follower')?.version).toEqual({ version: '4.4', changedRules: 0 });
  expect(entry('truncation-to-high-watermark')?.version).toEqual({
    version: '4.4',
    changedRules: 1,
  });
  expect(entry('shrink-recover-fence')?.version).toBeNull();
});

test('describing some scenarios loads no other', async () => {
  const loadOther = vi.fn(() => Promise.resolve(breaking));
  const loaders = new Map([
    [lesson.id, () => Promise.resolve(lesson)],
    [breaking.id, loadOther],
  ]);
  const { entries: listed } = await openTab({ loaders }).ask({
    type: 'learnEntries',
    ids: [lesson.id],
  });
  expect(listed.map(({ title }) => title)).toEqual([lesson.title]);
  expect(loadOther).not.toHaveBeenCalled();
});

test('a later visit learns the last run and its position', async () => {
  const keyValue = new MemoryKeyValue();
  const openStore = () => Promise.resolve(keyValue);
  const lastVisit = async () => (await openTab({ openStore }).ask({ type: 'lastVisit' })).visit;
  expect(await lastVisit()).toBeNull();

  const tab = openTab({ openStore });
  const { run } = await tab.ask({ type: 'openScenario', scenarioId: lesson.id, at: 0 });
  await tab.ask({ type: 'savePlayhead', frame: 3 });
  const steps = run.steps.map(({ name, frame }) => ({ name, frame }));
  expect(await lastVisit()).toEqual({
    scenarioId: lesson.id,
    title: lesson.title,
    isOwn: false,
    frame: 3,
    frames: run.frames,
    steps,
  });

  const branch = await tab.ask({ type: 'branch', after: 2 });
  expect(await lastVisit()).toMatchObject({
    title: branch.run.title,
    isOwn: true,
    frame: branch.frame,
  });
});
