import type { Goal } from '../../evidence/reproduce/goal';
import type { Reproduction } from '../../evidence/reproduce/reproduction';
import type { Call } from '../../rpc/call';

export interface ReproduceCalls {
  /** Its progress is the share of the search that is done. It never yields. */
  reproduce: Call<Goal, Reproduction, number>;
}
