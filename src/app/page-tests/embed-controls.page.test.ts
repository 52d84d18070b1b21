import { screen } from '@testing-library/dom';
import { xor } from 'es-toolkit';
import { expect, test, vi } from 'vitest';
import { inGuides } from '#testing/guides';
import {
  alerts,
  button,
  byRole,
  click,
  expectAbsent,
  expectText,
  field,
  fill,
  find,
  frame,
  lastFrame,
  link,
  load,
  press,
  valueOf,
} from '../testing/user';

test('keys move an embed but change no run, and its link leads to the same frame', async () => {
  await load('?embed=1&frame=12&autoplay=1#/kafka/slow-follower');
  // Motion is reduced, so it does not play by itself.
  await button('Play (Space)');
  const last = lastFrame();
  for (const key of ['b', 'r', 'e', '/', 'p', 'v', 'ArrowRight']) await press(key);
  await expect.poll(frame).toBe(13);
  expect([lastFrame(), screen.queryByRole('dialog')]).toEqual([last, null]);
  const whole = await link(/^Open in isrscope/);
  expect(whole).toHaveAttribute('target', '_blank');
  expect(whole).toHaveAttribute('rel', 'noopener');
  await expect.poll(() => whole.getAttribute('href')).toMatch(/^[^?]*#\/kafka\/slow-follower\/13$/);
  await press('Shift+ArrowRight');
  expect(await byRole('slider')).toHaveAttribute(
    'aria-valuetext',
    expect.stringContaining('Broker 3’s fetches are lost'),
  );
});

test('every embed that the guides show opens without a problem', async () => {
  // `ID` stands for something of the reader's.
  const urls = inGuides(/\?embed=1[^\s"`]*#\/[^\s"`]+/g).filter((url) => !url.includes('/ID'));
  expect(urls).not.toEqual([]);
  for (const url of urls) {
    await load(url.replaceAll('&amp;', '&'));
    await find('stage');
    expect(alerts(), url).toEqual([]);
  }
});

test('Next reaches the Try it of an embed, and Back returns', async () => {
  await load('?embed=1&parts=stage,sentence&try=1#/kafka/follower-leaves-the-isr');
  await press('End');
  await click(button(/Try it/));
  await byRole('slider', undefined, 'try-it');
  await click(button(/Back/));
  await expectAbsent('try-it');
  await expectText('step-counter', /^(\d+) of \1$/);
});

test('the dialog writes its choices into a URL below the site’s path, once the origin is valid', async () => {
  await load('/tools/isrscope/#/kafka/slow-follower/38');
  await click(button('Share'));
  await click(button('Embed…'));
  await field('Embed code');
  await click(field(/^Why/));
  await fill(field('Theme'), 'dark');
  await fill(field('Language'), 'zh');
  await fill(field('Start at'), 'step');
  await fill(field('Your page’s origin'), 'https://host.example/');
  expect(screen.queryByLabelText('Embed code')).toBeNull();
  await fill(field('Your page’s origin'), 'https://host.example');
  const [, source = ''] = /src="(.*?)"/.exec(await valueOf(field('Embed code'))) ?? [];
  const url = new URL(source.replaceAll('&amp;', '&'));
  expect(url.pathname).toBe('/tools/isrscope/');
  expect(Object.fromEntries(url.searchParams)).toMatchObject({
    theme: 'dark',
    lang: 'zh',
    beat: 'before',
    origin: 'https://host.example',
  });
  expect(url.searchParams.get('parts')).toContain('panel');
});

test('each switch and size of the dialog changes only its own part of the code that is copied', async () => {
  await load('#/kafka/leader-failover/0');
  await click(button('Share'));
  await click(button('Embed…'));
  const code = async () => (await valueOf(field('Embed code'))).replaceAll('&amp;', '&');
  const query = async () => (/\?(.*?)#/.exec(await code())?.[1] ?? '').split('&');
  for (const [label, parameter] of [
    [/^Ask the questions/, 'questions=1'],
    [/^Show the Try it/, 'try=1'],
    [/^Fit the height/, 'resize=1'],
    [/^Autoplay/, 'autoplay=1'],
    [/^Remember/, 'store=1'],
  ] as const) {
    const before = await query();
    await click(field(label));
    expect(xor(before, await query())).toEqual([parameter]);
  }
  await fill(field('View'), 'space-time');
  expect(await query()).toContain('view=space-time');
  await fill(field(/^Width/), '1');
  expect(screen.queryByLabelText('Embed code')).toBeNull();
  await fill(field(/^Width/), '700');
  await fill(field(/^Height/), '450');
  expect(await code()).toMatch(/width\W+700[^]*height\W+450/);

  const copy = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  await click(button('Copy'));
  expect(copy).toHaveBeenLastCalledWith(await valueOf(field('Embed code')));
});
