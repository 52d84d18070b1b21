import { expect, onTestFinished, test, vi } from 'vitest';
import playlistLink from '../../../compatibility/data/c38ea4c4/playlist.link.txt?raw';
import {
  button,
  cancelDialog,
  click,
  command,
  dialog,
  emptyProfile,
  expectAbsent,
  expectText,
  field,
  find,
  frame,
  link,
  load,
  more,
  open,
  savedFile,
  sharedLink,
  textOf,
  upload,
  valueOf,
} from '../testing/user';
import { pageLanguage } from '../ui/language.svelte';

const heading = () => textOf(document.querySelector('h1'));

test('a branch is embedded and compared in an empty profile', async () => {
  await open('#/minikafka/shrink-recover-fence/refuse');
  await command('produce', { Records: 'mine', acks: '1' });
  await click(button('Share'));
  await expect.poll(() => field('Link to this frame')).toHaveFocus();
  await click(button(/^Embed/, dialog()));
  const [, source = ''] = /src="(.*)"/.exec(await valueOf(field('Embed code'))) ?? [];
  await cancelDialog();
  await more('What if…');
  await button('Compare', dialog());
  await click([...(await dialog()).querySelectorAll('button')].at(-1) ?? 'a button');
  await find('compare');
  await expect.poll(heading).toContain('Branch 1');
  const [title, comparison] = [heading(), await sharedLink()];

  await emptyProfile();
  await load(source.replaceAll('&amp;', '&'));
  await expectText('stage', 'mine');
  expect((await link(/^Open in isrscope/)).getAttribute('href')).toMatch(/#\/minikafka\/z1\./);
  await load(comparison);
  await expect.poll(heading).toBe(title);
});

test('a built-in scenario is shared by its article, whose link opens when it is dropped', async () => {
  await open('#/kafka/commit-takes-two-fetches/3?view=space-time');
  const shared = await sharedLink();
  expect(shared).toBe(`${location.origin}/learn/commit-takes-two-fetches/#3?view=space-time`);
  await open('#/minikafka/min-insync/2');
  expect(await sharedLink()).toBe(`${location.origin}/learn/minikafka/min-insync/#2`);

  const dataTransfer = { types: ['text/uri-list'], files: [], getData: () => shared };
  dispatchEvent(Object.assign(new Event('drop'), { dataTransfer }));
  await expect.poll(() => location.hash).toBe('#/kafka/commit-takes-two-fetches/3?view=space-time');
});

test('the menu links to the article at the current step, in Chinese if there is one', async () => {
  const articleLinks = async () => {
    await click('more');
    const links = [...(await find('more-menu')).querySelectorAll('a[href*="learn/"]')];
    await click('more');
    return links.map((each) => each.getAttribute('href'));
  };
  await open('#/kafka/watermark-goes-back/latest%3F');
  expect(await articleLinks()).toEqual(['learn/watermark-goes-back/#step-latest%3F']);
  await command('produce', { Records: 'mine', acks: '1' });
  expect(await articleLinks()).toEqual([]);

  onTestFinished(() => pageLanguage.show('en'));
  await pageLanguage.show('zh');
  await open('#/kafka/watermark-goes-back/latest%3F');
  expect(await articleLinks()).toEqual(['learn/watermark-goes-back/#step-latest%3F']);
  await open('#/kafka/leader-failover/0');
  expect(await articleLinks()).toEqual(['zh/learn/leader-failover/#step-start']);
});

test('a run that is too large for a link is offered as a file', async () => {
  const commands = Array.from({ length: 60 }, (_, commandNumber) => ({
    type: 'produce',
    acks: '1',
    values: Array.from({ length: 100 }, (_value, at) =>
      Math.sin(commandNumber * 100 + at).toString(36),
    ),
  }));
  await open('#/work');
  await upload(
    field('Open a file'),
    'large.json',
    JSON.stringify({ modelId: 'minikafka', commands }),
  );
  await find('stage');
  await click(button('Share'));
  await expectText('message', 'too large for a link');
  expect(JSON.parse(await savedFile(button('Save as a file', 'message')))).toMatchObject({
    commands,
  });
});

test('a lesson that is too large for a link is offered as an HTML file, without its notes', async () => {
  const steps = Array.from({ length: 60 }, (_, step) => {
    const words = Array.from({ length: 80 }, (_word, at) => Math.sin(step * 80 + at).toString(36));
    return `## Step ${step}\n\n${words.join(' ')}\n\n<!-- Only for me. -->\n`;
  });
  await open('#/work');
  await upload(field('Open a file'), 'large.md', `# Large\n\n${steps.join('\n')}`);
  await find('stage');
  await click(button('Share'));
  await expectText('message', 'too large for a link');
  await click(button('Save as a file', 'message'));
  expect(await field(/notes/)).toHaveProperty('checked', false);
});

test('Copy takes the link that the dialog shows, with the notes or without them', async () => {
  await open('#/work');
  await upload(
    field('Open a file'),
    'mine.md',
    '# Mine\n\n## Start\n\n```run\nproduce a\n```\n\nHello.\n\n<!-- For me. -->\n',
  );
  await find('stage');
  await click(button('Share'));
  const copy = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const shown = new Set<string>();
  for (let time = 0; time < 2; time += 1) {
    await click(field(/notes/));
    await click(button('Copy'));
    const url = await valueOf(field('Link to this frame'));
    expect(copy).toHaveBeenLastCalledWith(url);
    shown.add(url);
  }
  expect(shown.size).toBe(2);
});

test('links open with the punctuation after them, when followed, dropped or embedded', async () => {
  const step = '#/kafka/watermark-goes-back/latest%3F';
  const stepFrame = 38;
  await load(`${step}).`);
  expect(frame()).toBe(stepFrame);
  await expectAbsent('failure');
  await open(`${step}x.`);
  await expectText('failure', /^This scenario has no step “latest\?x\.”/);
  await open(`${playlistLink.trim()})`);
  await expectText('playlist-title', 'Tuesday\u2019s talk \u526f\u672c');
  await expectAbsent('failure');
  await open('#/logs/z.AAAA');
  await expect.poll(() => textOf(document.body)).toContain('incident cannot be opened');
  await open('#/logs');
  expect(textOf(document.body)).not.toContain('incident cannot be opened');

  const getData = () => 'https://tools.example/#/check?replicas=2&zones=1.';
  const dataTransfer = { types: ['text/uri-list'], files: [], getData };
  dispatchEvent(Object.assign(new Event('drop'), { dataTransfer }));
  await expect.poll(() => valueOf(field(/^Zones/))).toBe('1');

  await load(`?embed=1${step}.`);
  expect(frame()).toBe(stepFrame);
});
