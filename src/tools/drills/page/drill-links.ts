import { DRILLS } from '../content/drills';
import { formatContentRoute } from '#app/ui/routes/content-route';

export const FIRST_VARIANT = 1;
const VARIANTS = 9_999;

export function drillHash(id: string, variant: number | null = null): string {
  return formatContentRoute({ page: 'drills', id, at: variant });
}

/** A random variant of a drill, or of any drill. */
export function randomDrillHash(id?: string): string {
  const below = (bound: number): number => Math.floor(Math.random() * bound);
  return drillHash(id ?? DRILLS[below(DRILLS.length)]?.id ?? '', 1 + below(VARIANTS));
}
