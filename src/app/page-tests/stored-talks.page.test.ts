import { expect, test, vi } from 'vitest';
import { writePlaylist } from '#documents/files/write-playlist';
import type { PlaylistSlide } from '#documents/lessons/playlist';
import {
  button,
  byRole,
  click,
  expectAbsent,
  expectText,
  field,
  find,
  link,
  load,
  reload,
  savedFile,
} from '../testing/user';

async function openTalk(fields: Partial<PlaylistSlide>): Promise<void> {
  const items = [
    { slide: 'title', heading: 'Zones', text: '', note: '', ...fields },
    { modelId: 'kafka', scenarioId: 'slow-follower', beat: 'start', note: '' },
  ] as const;
  localStorage.setItem('isrscope.playlist/1/p-stored', writePlaylist({ title: 'Zones', items }));
  await load('#/playlists/p-stored');
}

test('a slide’s picture, code and link reach the handout', async () => {
  const code = 'acks=all\n  <b>min.insync.replicas</b>=2';
  const data = `data:image/svg+xml;base64,${btoa('<svg xmlns="http://www.w3.org/2000/svg" width="3" height="2"/>')}`;
  await openTalk({
    code,
    link: 'https://tools.example/handout',
    picture: { data, description: 'Three zones' },
  });
  await click(button('Export…'));
  await click(field('Handout'));
  await click(link('Open the handout'));
  await expectAbsent('slide-preview');
  const slide = await find('slide');
  expect(await byRole('img', 'Three zones', slide)).toHaveAttribute('src', data);
  expect(slide.querySelector('pre')?.textContent).toBe(code);
  expect(slide.querySelector('a:has(svg)')).toHaveAttribute(
    'href',
    'https://tools.example/handout',
  );
});

test('a link that opens only on this computer gets a warning and no QR code', async () => {
  await openTalk({ link: '#/drills' });
  await expectText(document.body, 'Phones cannot open the QR code');
  await click(button('Present'));
  await expectAbsent('slide-preview');
  await expectText(byRole('note', undefined, 'slide'), 'only on this computer');
  expect((await find('slide')).querySelector('svg')).toBeNull();
});

test('a talk stays if the browser cannot store its document, and moves once it can', async () => {
  await openTalk({ note: 'My note' });
  const full = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  await click(button('Edit'));
  await expectText('failure', 'storage is full or disabled');
  expect(await savedFile(button('Save as a file'))).toContain('My note');
  full.mockRestore();
  await reload();
  await click(button('Edit'));
  await expect.poll(() => location.hash).toMatch(/^#\/kafka\/my-/);
});
