import { RIGHT, shutDown, type Action, type Clicks } from '../../testing/clicks';

/** From broker 2 to broker 3. */
const moveReplica = (throttle: string): Action => ({
  menu: ['controller-card', /^Reassign/],
  checkboxes: ['Broker 2', 'Broker 3'],
  fields: throttle === '' ? [] : [[/^Throttle/, throttle]],
});

export const clicks: Clicks = [
  [moveReplica('1'), ['controller-card', /^Remove the throttle/]],
  [[moveReplica('')], 'the replicas were moved without a throttle'],
  [[moveReplica('1')], RIGHT, 'Remove it in the controller’s menu'],
  [[shutDown(2)], 'replica list is', 'Reassign the partition to 1, 3, 4'],
];
