import { readFileSync } from 'node:fs';
import { memoize } from 'es-toolkit';
import { Session } from '#app/run/session.svelte.ts';
import { realSimulator } from '#app/run/testing/real-simulator';
import { scenarios } from '#content/catalogue';
import { CuedDocument, type CueSubject } from '#app/show/cues/document.svelte.ts';
import type { VideoScript } from '../layout/script';
import { videoOf } from '../script-of-document';

/** A talk with slides, notes, a replay and included steps. */
export const INCIDENT = {
  text: readFileSync('src/documents/files/markdown/testing/talk.md', 'utf8'),
};

/** Opens a built-in scenario by its id, a comparison, or the text of a lesson's file. */
export async function opened(
  what: string | CueSubject | { readonly text: string },
): Promise<CuedDocument> {
  const { simulator } = realSimulator(undefined, { scenarios });
  if (typeof what === 'string') return await CuedDocument.open(simulator, { scenarioId: what });
  if (!('text' in what)) return await CuedDocument.open(simulator, what);
  const request = { type: 'addLesson', text: what.text, name: null, keep: false } as const;
  const { id } = await new Session(simulator).request(request);
  return await CuedDocument.open(simulator, { scenarioId: id });
}

export async function scriptOf(document: CuedDocument, signal?: AbortSignal): Promise<VideoScript> {
  const survey = { session: document.session, size: { width: 1_280, height: 720 }, signal };
  return (await videoOf(document, { ...survey, siteUrl: null })).script;
}

/** A built-in scenario and the script of its video, in English. All tests share both, and only read them. */
export const sharedVideo = memoize(async (scenarioId: string) => {
  const document = await opened(scenarioId);
  return { document, script: await scriptOf(document) };
});
