export function slowestFiles(
  reports: { readonly unit: object | null; readonly e2e: object | null },
  options: { readonly root: string; readonly count: number },
): string[];
