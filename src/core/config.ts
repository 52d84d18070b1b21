import type { AnyModel } from './registry';

/** The configuration of a run of any model; fixed for that run. */
export type ClusterConfig = AnyModel<'config'>;
