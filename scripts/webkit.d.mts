export function findWebKit(): { readonly driver: string; readonly browser: string } | undefined;
