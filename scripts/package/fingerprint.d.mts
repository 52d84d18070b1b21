/** A hash of the names, sizes and times of some files and folders below `root`: by default, of all that a build reads. */
export function fingerprint(root: string, sources?: readonly string[]): string;
