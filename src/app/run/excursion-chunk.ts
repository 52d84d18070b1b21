import { Chunk } from '../ui/chunk.svelte';

/** Only a document with more than commands and captions needs this. */
export const excursionChunk = new Chunk(() => import('#cues/excursion-parts'));
