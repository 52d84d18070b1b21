import { screen } from '@testing-library/dom';
import { expect, test } from 'vitest';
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
