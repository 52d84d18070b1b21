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
export const produce = (acks: string): Action => ['producer-card', new RegExp(`acks=${acks}$`)];
export const crash = (broker: number) => on(broker, /^Crash broker/);
export const pause = (broker: number) => on(broker, /^Pause/);
export const isolate = (broker: number) => on(broker, /^Isolate/);
export const restore = (broker: number) => on(broker, /^Restore all/);
export const produceTo = (broker: number, acks: string) =>
  on(broker, /^Produce to this/, new RegExp(`acks=${acks}$`));
/** Lets the clock run before the next action. */
export const WAIT: Action = [''];
export const shutDown = (broker: number) => on(broker, /^Shut down/);
export const restart = (broker: number) => on(broker, 'Restart');
export const electPreferred: Action = ['controller-card', /^Elect the preferred/];
export const disconnectFromLeader = on(2, /^Disconnect from/, 'Broker 1');
export const sendRecord: Action = ['producer-card', /^Send/];

export const RIGHT = '✓ Right move.';

/** An attempt that does not solve a challenge, with a part of its verdict and of the solution behind the hint button. */
type Unfinished = [actions: Action[], verdict: string, solution?: string];

/** A solution, and plausible other attempts. */
export type Clicks = [Action[], ...Unfinished[]];
