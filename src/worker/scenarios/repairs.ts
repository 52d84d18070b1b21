import type { Command } from '../../core/command';
import type { NodeId } from '../../core/ids';
import type { ClusterView, LinkView } from '../../core/view';

/** The commands that end a cluster's faults. Links and disks come first, since a process needs them to start. */
export function repairsOf({
  brokers,
  controller,
  links,
  zones = [],
}: ClusterView): readonly Command[] {
  const processes = [
    ...(controller === null ? [] : [{ node: 'controller' as const, state: controller.state }]),
    ...brokers.map(({ brokerId, state }) => ({ node: brokerId, state })),
  ];
  return [
    ...zones.flatMap(({ name: zone, partitioned }): readonly Command[] =>
      partitioned ? [{ type: 'healZone', zone }] : [],
    ),
    ...reconnections(
      processes.map(({ node }) => node),
      links.filter(({ state, byZone }) => state !== 'open' && byZone !== true),
    ),
    ...brokers.flatMap(({ brokerId: broker, logDirs = [] }) =>
      logDirs.flatMap(({ fault, delayMs }, dir): readonly Command[] =>
        fault === null && delayMs === 0 ? [] : [{ type: 'repairLogDir', broker, dir }],
      ),
    ),
    ...processes.flatMap(({ node, state }): readonly Command[] =>
      state === 'running' ? [] : [{ type: state === 'paused' ? 'resume' : 'start', node }],
    ),
  ];
}

/** The node with the most faulty links comes first, so that an isolation takes one command. */
function reconnections(nodes: readonly NodeId[], links: readonly LinkView[]): readonly Command[] {
  const without = (node: NodeId) => links.filter(({ from, to }) => from !== node && to !== node);
  const [node] = nodes.toSorted((one, other) => without(one).length - without(other).length);
  if (node === undefined || without(node).length === links.length) return [];
  return [{ type: 'reconnect', node }, ...reconnections(nodes, without(node))];
}
