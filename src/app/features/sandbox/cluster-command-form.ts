import { formProblems } from './messages/form-problems';
import type { ClusterCommand, LinkState, RunCondition } from '../../../core/command';
import type { EndPoint, Ms } from '../../../core/ids';
import {
  atLeast,
  clusterStepMs,
  givenFromZero,
  nodeOf,
  numberOf,
  optionalNumber,
  Problem,
  type FieldValues,
} from './form-values';

/** What Kafka's requests carry for no epoch. */
const UNDEFINED_EPOCH = -1;

/** A command for a cluster of processes, made of what was typed at virtual time `nowMs`; throws a {@link Problem}. */
export function clusterCommandOf(
  type: ClusterCommand['type'],
  values: FieldValues,
  nowMs: Ms,
): ClusterCommand {
  switch (type) {
    case 'crash':
      return { type, ...processWith(values, 'keep') };
    case 'pause':
    case 'resume':
      return { type, node: nodeOf(values, 'node') };
    case 'start':
      return { type, ...processWith(values, 'registerMs', 'unfenceMs') };
    case 'shutdown':
    case 'loseLog':
    case 'loseCleanShutdownFile':
    case 'unregisterBroker':
      return { type, broker: numberOf(values, 'broker') };
    case 'alterConfig':
      return settingOf(values);
    case 'electLeader':
      return { type, election: values['election'] === 'unclean' ? 'unclean' : 'preferred' };
    case 'setLink':
      return linkOf(values);
    case 'dropMessage':
      return { type, message: messageOf(values) };
    case 'delayMessage':
      return { type, message: messageOf(values), ms: delayOf(values) };
    case 'deliverMessage':
      return { type, message: messageOf(values) };
    case 'runUntil':
      return {
        type,
        until: conditionOf(values, nowMs),
        limitMs: clusterStepMs(values, 'limitMs', 1),
      };
    case 'setTimer':
      return { type, ...timerOf(values), ms: atLeast(values, 'ms', 0) };
    case 'listOffsets':
      return { type, broker: numberOf(values, 'broker'), ...givenFromZero(values, 'leaderEpoch') };
    case 'offsetForLeaderEpoch':
      return {
        type,
        broker: numberOf(values, 'broker'),
        leaderEpoch: atLeast(values, 'leaderEpoch', UNDEFINED_EPOCH),
        ...givenFromZero(values, 'currentLeaderEpoch'),
      };
    default:
      return type satisfies never;
  }
}

/** The process that was chosen, with inputs that mean something for a broker only. */
function processWith<Name extends string>(values: FieldValues, ...names: readonly Name[]) {
  const node = nodeOf(values, 'node');
  const numbers = givenFromZero(values, ...names);
  const [field] = Object.keys(numbers);
  if (node === 'controller' && field !== undefined) {
    throw new Problem({ field, reason: formProblems().onlyForABroker });
  }
  return { node, ...numbers };
}

/** What may be typed for a switch, and how a command holds it. */
const SWITCH = new Map([
  ['false', 0],
  ['true', 1],
  ['0', 0],
  ['1', 1],
]);

/** Kafka refuses a minimum below 1. */
function settingOf(values: FieldValues): ClusterCommand {
  const type = 'alterConfig';
  if (values['name'] !== 'unclean.leader.election.enable') {
    return { type, name: 'min.insync.replicas', value: atLeast(values, 'value', 1) };
  }
  const text = (values['value'] ?? '').trim();
  const value = SWITCH.get(text.toLowerCase());
  if (value === undefined) {
    throw new Problem({ field: 'value', reason: formProblems().neither(text) });
  }
  return { type, name: 'unclean.leader.election.enable', value };
}

function delayOf(values: FieldValues): number | null {
  return optionalNumber(values, 'ms') === null ? null : atLeast(values, 'ms', 0);
}

const CHANGES = ['isrChange', 'leaderChange', 'highWatermark', 'settled'] as const;

function conditionOf(values: FieldValues, nowMs: Ms): RunCondition {
  const kind = CHANGES.find((each) => each === values['until']);
  const hasMoment = optionalNumber(values, 'atMs') !== null;
  if (kind !== undefined) {
    if (hasMoment) throw new Problem({ field: 'atMs', reason: formProblems().momentUnused });
    return { kind };
  }
  if (!hasMoment) {
    throw new Problem({ field: 'atMs', reason: formProblems().momentNeeded });
  }
  return { kind: 'time', atMs: atLeast(values, 'atMs', nowMs) };
}

const STATES: readonly LinkState[] = ['cut', 'held', 'open'];

function linkOf(values: FieldValues): ClusterCommand {
  const from = endOf(values, 'from');
  const to = endOf(values, 'to');
  if (from === to) throw new Problem({ field: 'to', reason: formProblems().twoEnds });
  const state = STATES.find((each) => each === values['state']) ?? 'open';
  return { type: 'setLink', from, to, state, ...givenFromZero(values, 'delayMs') };
}

function endOf(values: FieldValues, name: string): EndPoint {
  return values[name] === 'client' ? 'client' : nodeOf(values, name);
}

function messageOf(values: FieldValues): number {
  if ((values['message'] ?? '') !== '') return numberOf(values, 'message');
  throw new Problem({ field: 'message', reason: formProblems().nothingOnItsWay });
}

/** `1/fetch` names a process and its timer. */
function timerOf(values: FieldValues): { node: number | 'controller'; timer: string } {
  const [owner = '', ...name] = (values['timer'] ?? '').split('/');
  if (name.length === 0) {
    throw new Problem({ field: 'timer', reason: formProblems().noTimer });
  }
  return { node: nodeOf({ owner }, 'owner'), timer: name.join('/') };
}
