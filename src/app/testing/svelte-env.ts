// Replaces `esm-env` in page tests, so that Svelte runs as it does in the built page.
export const BROWSER = true;
export const DEV = false;
export const NODE = false;
