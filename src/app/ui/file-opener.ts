import { createContext } from 'svelte';

/** What a file picker offers. The reader goes by a file's content, not by its name. */
export const ACCEPTED_FILES = '.json,.jsonc,.md,.markdown,.txt,application/json';

/** A file, a pasted text, or a dropped folder. */
export type Input = File | string | FileSystemEntry;

/**
 * Opens inputs of any kind, each in the feature that it belongs to. The shell provides it, so that a feature with a file
 * picker need not import the others.
 */
export const [getFileOpener, setFileOpener] = createContext<(inputs: readonly Input[]) => void>();
