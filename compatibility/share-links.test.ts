import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseQuery } from '../src/app/features/check/settings-query';
import { sourceOf } from '../src/app/ui/routes/comparison-route';
import type { ContentRoute } from '../src/app/ui/routes/content-route';
import { parseRoute, requestOf } from '../src/app/ui/routes/route';
import { defined } from '../src/core/testing/defined';
import { scenarios } from '../src/content/catalogue';
import { openTab } from '../src/worker/testing/worlds';
import { endState } from './end-state';
import { RELEASE_0_2 as release } from './release';

test.each([
  ['kafka-run', { frame: 30, run: { modelId: 'kafka', isOwn: true } }],
  ['minikafka-run', { frame: 5, run: { modelId: 'minikafka', isOwn: true } }],
  ['lesson', { frame: 2, run: { title: 'One write', isOwn: false } }],
])(
  'the link of the %s opens at its frame, with the result that it was made with',
  async (name, expected) => {
    const link = readFileSync(new URL(`share-links/${name}.link.txt`, import.meta.url), 'utf8');
    const opened = await openTab().ask(defined(requestOf(parseRoute(new URL(link).hash))));
    expect(opened).toMatchObject(expected);
    expect(opened).not.toHaveProperty('warning');
  },
);

describe('a link of c38ea4c4', () => {
  const { runs, lesson } = release.expected;

  async function open(name: string) {
    const tab = openTab({ scenarios });
    const opened = await tab.ask(defined(requestOf(parseRoute(release.link(name)))));
    expect(opened).not.toHaveProperty('warning');
    return { tab, ...opened };
  }

  function pageOf(name: string): ContentRoute {
    const route = parseRoute(release.link(name));
    if (route.kind !== 'learn') throw new Error(`The ${name} link does not lead to a page.`);
    return route.place;
  }

  test.each([
    ['run', 'live-zones', 302],
    ['branch', 'live-branch', 157],
  ])('opens the %s, complete', async (link, name, at) => {
    const { title, frames, end } = defined(runs.find((run) => run.name === name));
    const { tab, run, frame } = await open(link);
    expect({ ...run, frame }).toMatchObject({ title, frames, frame: at });
    expect(await endState(tab, frames)).toEqual(end);
  });

  test('opens the lesson at its caption', async () => {
    const { run, frame } = await open('lesson');
    expect(run).toMatchObject({ title: lesson.title, frames: lesson.frames });
    expect(frame).toBe(lesson.captionFrame);
    expect(run.beats).toContainEqual(expect.objectContaining({ frame, text: lesson.caption }));
  });

  test('opens the comparison, with the same outcomes', async () => {
    const source = defined(sourceOf(pageOf('comparison')));
    const { comparison } = await openTab({ scenarios }).ask({ type: 'openComparison', source });
    expect(comparison.differsFromLink).toBe(false);
    // Each summary has the five counts, and then the seconds without writes.
    const recorded = release.expected.comparison.summaries.map((text) => text.match(/\d[\d.]*/g));
    const outcomes = comparison.sides.map(({ scoreboard }) => {
      const { acknowledged, failed, lost, duplicated, reordered, withoutWritesMs } =
        defined(scoreboard);
      const counts = [acknowledged, failed, lost, duplicated, reordered];
      return [...counts.map(String), (withoutWritesMs / 1000).toFixed(1)];
    });
    expect(outcomes).toEqual(recorded);
  });

  test('opens the check with its settings', () => {
    const { page, query = '' } = pageOf('check');
    expect(page).toBe('check');
    expect(parseQuery(query)).toMatchObject({ settings: { replicas: 2, zones: 1 }, problems: [] });
  });
});
