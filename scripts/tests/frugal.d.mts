export const FRUGAL_CHROMIUM: readonly string[];
