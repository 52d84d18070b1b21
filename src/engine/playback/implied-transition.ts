import { isResponse, rejectionOf, type ImpliedMessage } from '../../core/flight';
import type { Frame } from '../frame';
import type { WaitDuration } from './durations';
import { changePhase, instantPhase, standing, transitionWith } from './phases';
import { flightOf } from './route';
import type { FlightLeg, Phase, Transition } from './transition';

/** The transition to a frame of a model without a network, from the messages that the events of its step imply. */
export function impliedTransition(
  frame: Frame,
  implied: readonly ImpliedMessage[],
  waitMs: WaitDuration,
): Transition {
  const { index } = frame;
  if (index === 0) return transitionWith([], []);
  const fromMs = frame.before.view.nowMs;
  const toMs = frame.after.view.nowMs;
  const arrived = (some: readonly ImpliedMessage[]) =>
    some.map(({ message }) => flightOf(message, 1));
  // A rejection stays at the requester for the rest of the step.
  const lastsUntil = (wanted: number) => (one: ImpliedMessage) =>
    one.travelsAt <= index && (one.landsAt >= wanted || rejectionOf(one.message) !== null);
  const present = implied.filter(lastsUntil(index));
  const waiting = arrived(present.filter(({ travelsAt }) => travelsAt < index)).map(standing);
  const travelling = present.filter(({ travelsAt }) => travelsAt === index);
  const requests = travelling.filter(({ message }) => !isResponse(message));
  const responses = travelling.filter(({ message }) => isResponse(message));

  const phases: Phase[] = [];
  if (toMs > fromMs) {
    const durationMs = waitMs(toMs - fromMs);
    phases.push({ durationMs, fromMs, toMs, pace: 'fast-forward', flights: waiting });
  }
  for (const wave of [requests, responses]) {
    const legs = wave.map(({ message }): FlightLeg => ({
      ...flightOf(message, 0),
      endProgress: 1,
    }));
    if (legs.length > 0) phases.push(instantPhase(toMs, [...waiting, ...legs]));
  }
  const landing = arrived(responses.length > 0 ? responses : requests).map(standing);
  phases.push(changePhase(frame, [...waiting, ...landing]));
  return transitionWith(phases, arrived(implied.filter(lastsUntil(index + 1))));
}
