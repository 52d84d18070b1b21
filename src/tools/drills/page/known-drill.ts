import type { DrillId } from '../content/drills';
import type { Drill } from '../drill';

/** A drill whose id names its texts. */
export type KnownDrill = Drill<DrillId>;
