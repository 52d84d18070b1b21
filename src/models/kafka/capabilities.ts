import type { Capabilities } from '#core/capabilities';

export const CAPABILITIES: Capabilities = { controller: true, network: true, cappedMinIsr: true };
