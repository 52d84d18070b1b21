import type { Capabilities } from '#core/capabilities';

export const CAPABILITIES: Capabilities = {
  controller: false,
  network: false,
  cappedMinIsr: false,
};
