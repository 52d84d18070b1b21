import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { lessonUrl, serveLesson } from '#cli/lesson-server';
import { serveFolder } from '#cli/static-server';
import { BUILT_PAGE } from './built-page';
import { expect, test } from './simulator-page';

// The updates must get past the service worker.
test.use({ serviceWorkers: 'allow' });

function lesson(caption: string, firstSteps: readonly object[] = []): string {
  const steps = [
    ...firstSteps,
    { command: { type: 'produce', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 100 }, beat: { label: 'commit', text: caption } },
    { command: { type: 'crash', node: 3 }, beat: { label: 'crash', text: 'Broker 3 crashes.' } },
  ];
  const start = { label: 'start', text: 'Three brokers are in sync.' };
  return JSON.stringify({ format: 'isrscope-lesson/1', title: 'One write', start, steps }, null, 2);
}

test('a served lesson follows each save at the same step, and outlasts a mistake @rest', async ({
  simulator,
  page,
}, info) => {
  mkdirSync(info.outputDir, { recursive: true });
  const path = info.outputPath('lesson.json');
  writeFileSync(path, lesson('The first wording.'));
  const server = await serveFolder(BUILT_PAGE, 0, serveLesson(path));
  try {
    await page.goto(lessonUrl(server.url));
    await expect(simulator.captionText).toContainText('Three brokers are in sync.');
    await simulator.idle();
    await simulator.press('PageDown');
    await expect(simulator.captionText).toContainText('The first wording.');
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    let loads = 0;
    page.on('load', () => (loads += 1));

    const banner = page.getByTestId('lesson-file');
    writeFileSync(path, lesson('The second wording.').replace('"One write",', '"One write"'));
    await expect(banner).toContainText('Cannot open lesson.json (line 4, column 3): a comma');
    await expect(simulator.captionText).toContainText('The first wording.');

    const earlier = {
      command: { type: 'produce', values: ['b'] },
      beat: { label: 'earlier', text: 'A new step.' },
    };
    writeFileSync(`${path}~`, lesson('The second wording.', [earlier]));
    renameSync(`${path}~`, path);
    await expect(simulator.captionText).toContainText('The second wording.');
    await expect(banner).toBeHidden();
    expect(loads).toBe(0);

    await simulator.idle();
    await page.reload();
    await expect(simulator.captionText).toContainText('The second wording.');
    await expect(page.getByTestId('failure')).toBeHidden();
  } finally {
    // The page would log its failed requests.
    await page.close();
    await server.close();
  }
});
