import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { lessonUrl, serveLesson } from '#hosts/cli/lesson-server';
import { PicturesBeside } from '#hosts/cli/pictures-beside';
import { serveFolder } from '#hosts/cli/static-server';
import { editorOf } from './editor';
import { audienceCaption } from './presentation';
import { expect, test } from './simulator-page';
import { keptForOfflineUse } from './static-host';

// The updates must get past the service worker.
test.use({ serviceWorkers: 'allow' });

function step(heading: string, commands: string, caption: string): string {
  return `## ${heading}\n\n\`\`\`run\n${commands}\n\`\`\`\n\n${caption}\n\n`;
}

function lesson(caption: string, firstStep = ''): string {
  const commit = step('Commit', 'produce a\nwait until acknowledgement', caption);
  return `Three brokers are in sync.\n\n${firstStep}${commit}${step('Crash', 'crash 3', 'Broker 3 crashes.')}`;
}

test('a served lesson follows each save at the same step, and outlasts a mistake', async ({
  simulator,
  page,
}, info) => {
  mkdirSync(info.outputDir, { recursive: true });
  const path = info.outputPath('lesson.md');
  writeFileSync(path, lesson('The first wording.'));
  const server = await serveFolder('dist', 0, serveLesson(path, new PicturesBeside(path)));
  try {
    await page.goto(lessonUrl(server.url));
    await expect(simulator.captionText).toContainText('Three brokers are in sync.');
    await simulator.idle();
    await simulator.press('PageDown');
    await expect(simulator.captionText).toContainText('The first wording.');
    await keptForOfflineUse(page);
    let loads = 0;
    page.on('load', () => (loads += 1));

    const message = page.getByTestId('editor-message');
    writeFileSync(path, lesson('The second wording.').replace('produce', 'prodcue'));
    await expect(message).toContainText('Line 6: “prodcue” is not a command');
    await expect(simulator.captionText).toContainText('The first wording.');
    const { line } = editorOf(simulator);
    await line('prodcue').click();
    await page.keyboard.type('x');
    await expect(line('prodcue')).toHaveText('prodcue a');

    writeFileSync(path, lesson('With a picture. ![A row](row.svg)'));
    await expect(message).toContainText('These pictures are left out: row.svg.');
    writeFileSync(info.outputPath('row.svg'), '<svg xmlns="http://www.w3.org/2000/svg"></svg>');
    await expect(message).toBeHidden();

    const earlier = step('Earlier', 'produce b\nwait 1s', 'A new step.');
    writeFileSync(`${path}~`, lesson('The second wording.', earlier));
    renameSync(`${path}~`, path);
    await expect(simulator.captionText).toContainText('The second wording.');
    await expect(message).toBeHidden();
    expect(loads).toBe(0);

    await simulator.idle();
    await page.reload();
    await expect(simulator.captionText).toContainText('The second wording.');
    await expect(page.getByTestId('failure')).toBeHidden();

    await simulator.idle();
    await page.getByRole('button', { name: 'Present', exact: true }).click();
    await expect(audienceCaption(page)).toContainText('The second wording.');
    writeFileSync(path, lesson('The third wording.', earlier));
    await expect(audienceCaption(page)).toContainText('The third wording.');
    await simulator.idle();
    await simulator.press('PageDown');
    await expect(audienceCaption(page)).toContainText('Broker 3 crashes.');
  } finally {
    // The page would log its failed requests.
    await page.close();
    await server.close();
  }
});
