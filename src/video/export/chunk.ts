import { Chunk } from '#app/ui/chunk.svelte.ts';

/** The export dialog, with the encoder and everything else that only an export needs. */
export const videoExport = new Chunk(() => import('./export'));

export type VideoExport = NonNullable<typeof videoExport.module>;
