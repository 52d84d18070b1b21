const THIS_COMPUTER = /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

const PRIVATE_NETWORK = [
  /^(10\.\d+|172\.(1[6-9]|2\d|3[01])|192\.168|169\.254)(\.\d+){2}$/,
  // The shared address space, 100.64.0.0/10, which VPNs use too.
  /^100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7])(\.\d+){2}$/,
  // Unique local and link-local IPv6 addresses.
  /^\[f([cd].|e[89ab]).:/,
  /^[\w-]+$|\.(local|localdomain|internal|lan|home|home\.arpa)$/,
];

/** Where a URL opens, if it does not open everywhere. */
export function limitedReachOf(url: string): 'thisComputer' | 'privateNetwork' | null {
  const { protocol, hostname } = new URL(url);
  const host = hostname.replace(/\.$/, '');
  if (protocol === 'file:' || THIS_COMPUTER.test(host)) return 'thisComputer';
  return PRIVATE_NETWORK.some((pattern) => pattern.test(host)) ? 'privateNetwork' : null;
}
