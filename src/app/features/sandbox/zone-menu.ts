import type { ClusterView } from '../../../core/view';
import type { ZoneView } from '../../../core/zone-view';
import { commandItem, submenu, unless, type MenuItem } from './menu-item';
import { actionMenu as t } from './messages/action-menu';

type View = Pick<ClusterView, 'zones' | 'quorum'>;

/** A submenu for each zone that matches. */
export function zoneMenus(
  { zones = [] }: View,
  matches: (zone: ZoneView) => boolean,
): readonly MenuItem[] {
  return zones
    .filter(matches)
    .map(({ name: zone, down, partitioned }) =>
      submenu(t().zone(zone), [
        commandItem(
          t().failZone,
          { type: 'failZone', zone },
          unless(down !== 'all', t().zoneIsDown),
        ),
        commandItem(
          t().restoreZone,
          { type: 'restoreZone', zone },
          unless(down !== 'none', t().zoneIsUp),
        ),
        commandItem(
          t().partitionZone,
          { type: 'partitionZone', zone, holds: true },
          unless(!partitioned, t().zoneIsPartitioned),
        ),
        commandItem(
          t().dropZoneConnections,
          { type: 'partitionZone', zone },
          unless(!partitioned, t().zoneIsPartitioned),
        ),
        commandItem(
          t().healZone,
          { type: 'healZone', zone },
          unless(partitioned, t().zoneIsConnected),
        ),
      ]),
    );
}

/** A submenu that crashes or starts each dedicated voter; none if there is no such voter. */
export function voterMenus({ quorum }: View): readonly MenuItem[] {
  const items = (quorum?.voters ?? [])
    .filter(({ broker }) => broker === null)
    .map(({ id: voter, zone, state }) => {
      const type = state === 'down' ? 'startVoter' : 'crashVoter';
      return commandItem(t()[type](voter, zone ?? ''), { type, voter });
    });
  return items.length === 0 ? [] : [submenu(t().voters, items)];
}
