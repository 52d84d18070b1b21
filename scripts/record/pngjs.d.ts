/** The part of pngjs 7 that the tests use. The package has no types of its own. */
declare module 'pngjs' {
  export const PNG: {
    readonly sync: { read(file: Buffer): { width: number; height: number; data: Buffer } };
  };
}
