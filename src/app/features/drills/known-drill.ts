import type { DrillId } from '../../../content/drills/drills';
import type { Drill } from '../../../drills/drill';

/** A drill whose id names its texts. */
export type KnownDrill = Drill<DrillId>;
