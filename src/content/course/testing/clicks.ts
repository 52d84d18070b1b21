/** Attempts at a challenge, as clicks in the page. */

/** A mark on the stage, and the items to choose in its menu; or those and a form to fill in and run. */
export type Action =
  | Choice
  | {
      readonly menu: Choice;
      readonly checkboxes: readonly string[];
      readonly fields: readonly (readonly [RegExp, string])[];
    };
type Choice = readonly [mark: string, ...items: (string | RegExp)[]];

export const on = (broker: number, ...items: (string | RegExp)[]): Action => [
  `broker-${broker}`,
  ...items,
];
export const produce = (acks: string): Action => ['producer', new RegExp(`acks=${acks}$`)];
export const crash = (broker: number) => on(broker, /^Crash broker/);
export const pause = (broker: number) => on(broker, /^Pause/);
export const isolate = (broker: number) => on(broker, /^Isolate/);
export const restore = (broker: number) => on(broker, /^Restore all/);
export const produceTo = (broker: number, acks: string) =>
  on(broker, /^Produce to this/, new RegExp(`acks=${acks}$`));
export const shutDown = (broker: number) => on(broker, /^Shut down/);
export const restart = (broker: number) => on(broker, 'Restart');
export const electPreferred: Action = ['controller', /^Elect the preferred/];
export const disconnectFromLeader = on(2, /^Disconnect from/, 'Broker 1');
export const sendRecord: Action = ['producer', /^Send/];

export const RIGHT = '✓ Right move.';

/** An attempt that does not solve a challenge, with a part of its verdict and of the solution behind the hint button. */
type Unfinished = [actions: Action[], verdict: string, solution?: string];

/** A solution, and plausible other attempts. */
export type Clicks = [Action[], ...Unfinished[]];

/** Where a lesson makes several moves before its clock runs, those moves on the challenge's broker. The clock runs after each list. */
export const RECIPES: readonly (readonly [lesson: string, ...Action[][]])[] = [
  ['deposed-leader-is-fenced', [isolate(2), produce('all')]],
  [
    'deposed-leader-is-fenced',
    [disconnectFromLeader, on(2, /^Disconnect from/, /controller/i), produce('all')],
  ],
  ['log-truncation', [isolate(2), produce('1')], [restore(2)]],
  ['leader-and-followers', [pause(2), produce('all'), produce('all')]],
  ['how-a-record-is-committed', [pause(3), produce('all')], [on(3, /^Resume/)]],
  ['follower-leaves-the-isr', [disconnectFromLeader, produce('all')]],
  ['unclean-leader-election', [restart(3)], [crash(1), crash(2)]],
  ['disk-failure', [on(3, /^Disk/, /^Repair/), restart(3)]],
];
