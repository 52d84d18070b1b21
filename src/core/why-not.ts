import type { BrokerId } from './ids';

/** Something that is not so, and that a person may want. A model can say what keeps it from happening. */
export type Aim =
  | { readonly of: 'joinIsr'; readonly broker: BrokerId }
  /** With `byLeader`, the broker must keep running, and being fenced does not count. */
  | {
      readonly of: 'leaveIsr';
      readonly broker: BrokerId;
      readonly how: 'anyhow' | 'whileRunning' | 'byLeader';
    }
  /** These two ask what threatens a broker's place in the ISR. They have no answer if nothing does. */
  | { readonly of: 'keepSession' | 'keepUp'; readonly broker: BrokerId }
  | { readonly of: 'growIsr'; readonly members: number }
  | { readonly of: 'lag'; readonly broker: BrokerId; readonly records: number }
  /** Null: any broker. */
  | { readonly of: 'lead'; readonly broker: BrokerId | null }
  | { readonly of: 'leadPreferred' }
  /** The broker has completed a controlled shutdown. */
  | { readonly of: 'shutDown'; readonly broker: BrokerId }
  /** The broker runs and still thinks that it leads, although it has been replaced. */
  | { readonly of: 'beDeposed'; readonly broker: BrokerId }
  | { readonly of: 'truncate'; readonly broker: BrokerId }
  | { readonly of: 'advanceHighWatermark' }
  /** These three are about a write with acks=all. */
  | { readonly of: 'keepWriteWaiting' }
  | { readonly of: 'acknowledgeWrite' }
  | { readonly of: 'failWrite'; readonly broker: BrokerId }
  | { readonly of: 'recognizeRetry'; readonly broker: BrokerId };

/** What is missing and what would change it. Both are clauses, in lower case and without a full stop. */
export interface WhyNot {
  readonly reason: string;
  /** What is in the way, without what follows from it. Its words stay the same for as long as it lasts. */
  readonly obstacle?: string;
  /** If the obstacle is that the ISR waits for a member: what holds that member up. */
  readonly holdUp?: string;
  readonly remedy: string;
  /** With `newAttempt` the moment has passed, and the remedy is what to do differently. */
  readonly needs: 'action' | 'time' | 'newAttempt';
}
