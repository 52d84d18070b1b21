import { expect, test } from 'vitest';
import { readShareCode } from '#files/share-code';
import {
  DOCUMENT_NOTES,
  markersIn,
  plantedDocument,
  SHOWN_BY_DOCUMENT,
} from '#files/testing/planted';
import {
  all,
  button,
  cancelDialog,
  click,
  expectText,
  field,
  fill,
  more,
  open,
  textOf,
  upload,
  valueOf,
} from '../testing/user';

async function openDocument(): Promise<void> {
  await open('#/playlists');
  await upload(field('Open a talk file'), 'night.lesson.json', plantedDocument());
  await expect.poll(() => location.hash).toMatch(/^#\/kafka\/my-/);
}

async function markersOfLink(): Promise<readonly string[]> {
  const [, code = ''] = /#\/kafka\/([^/?]+)/.exec(await valueOf(field('Link to this frame'))) ?? [];
  return markersIn((await readShareCode(code)).text);
}

test('Share has a lesson’s notes only if they are ticked, and each link needs its own tick', async () => {
  await openDocument();
  await click(button('Share'));
  expect(await markersOfLink()).toEqual(SHOWN_BY_DOCUMENT);
  await click(field(/^With my notes/));
  expect(await markersOfLink()).toEqual([...SHOWN_BY_DOCUMENT, ...DOCUMENT_NOTES].sort());
  await cancelDialog();
  await click(button('Share'));
  expect(await markersOfLink()).toEqual(SHOWN_BY_DOCUMENT);
});

test('the form editor refuses a document, and the talk editor offers only the steps on its stage', async () => {
  await openDocument();
  const [, , id = ''] = location.hash.split('/');
  await more('Edit lesson');
  await expectText(document.body, 'edit this lesson’s Markdown file instead');
  expect(all('save-status')).toEqual([]);

  await open('#/playlists');
  await click(button('New talk'));
  await fill(field(/^Scenario$/), id);
  await button('Add all 1');
  expect([...document.querySelectorAll('fieldset .option')].map(textOf)).toEqual(['written']);
});
