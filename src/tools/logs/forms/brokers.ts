import type { BrokerEvent } from '../evidence';
import type { Family, LineReader } from './family';
import { isCutOff, LIST, matchAt, sticky, writerBefore } from './patterns';

type Kind = BrokerEvent['kind'];
type Message = readonly [keyword: string, pattern: RegExp, kind: Kind];

// The "Replayed …" lines about brokers are left out: a controller that restarts logs old records with the current time.
const KRAFT_CONTROLLER: readonly Message[] = [
  ['Fencing broker', sticky`Fencing broker (\d+) (?:at epoch \d+ )?because its session`, 'fenced'],
  ['to unfence has been granted', sticky`(?<=request from broker (\d+) )`, 'unfenced'],
  ['to shut down has been granted', sticky`(?<=request from broker (\d+) )`, 'stopped'],
  [
    'has requested and been granted',
    sticky`(?<=enced broker (\d+) )[a-z ]{30,50} shutdown`,
    'controlledShutdown',
  ],
  ['marked offline, remaining', sticky`(?<=\] in broker (\d+) )`, 'logDirFailed'],
  ['No previous registration found', sticky`[A-Za-z ]{30} for broker (\d+)`, 'registered'],
  ['Registering a new incarnation', sticky`[A-Za-z ]{29} of broker (\d+)`, 'restarted'],
];

const ZOOKEEPER_CONTROLLER: readonly Message[] = [
  ['Broker failure callback', sticky`Broker failure callback for (${LIST})`, 'zkSessionLost'],
  ['New broker startup callback', sticky`New broker startup callback for (${LIST})`, 'registered'],
  ['Shutting down broker', sticky`(?<=\]:? )Shutting down broker (\d+)`, 'controlledShutdown'],
];

const ELECTED = sticky`(?<=(\d{1,9}) )[a-z ]{38}(?:\. Epoch incremented to (\d+))?`;
const ACTIVE = sticky`Currently active brokers in the cluster: \w{0,12}Set\((${LIST})\)`;

const KRAFT_SERVER = sticky`(?<=\[BrokerServer id=(\d+)\] )`;
const KRAFT_BROKER: readonly Message[] = [
  ['Transition from SHUTDOWN to STARTING', KRAFT_SERVER, 'registered'],
  ['The broker has been unfenced', sticky`(?<=\[BrokerLifecycleManager id=(\d+)\] )`, 'unfenced'],
  ['Transition from STARTED to SHUTTING_DOWN', KRAFT_SERVER, 'controlledShutdown'],
  ['Transition from SHUTTING_DOWN to SHUTDOWN', KRAFT_SERVER, 'stopped'],
];

const ZOOKEEPER_SERVER = sticky`(?<=\[Kafka ?Server (?:id=)?(\d+)\],? ?)`;
const ZOOKEEPER_BROKER: readonly Message[] = [
  [' started', ZOOKEEPER_SERVER, 'registered'],
  ['Starting controlled shutdown', ZOOKEEPER_SERVER, 'controlledShutdown'],
  ['shut down completed', ZOOKEEPER_SERVER, 'stopped'],
];

/** Brokers that start, stop, or are fenced. */
export const brokerLines: Family = (findings, line) => {
  const readers = (
    messages: readonly Message[],
    mode: 'kraft' | 'zookeeper',
    form: 'controllerBroker' | 'brokerLifecycle',
  ) =>
    messages.map(([keyword, pattern, kind]): [string, LineReader] => [
      keyword,
      (text, at) => {
        const [, brokers] = matchAt(pattern, text, at) ?? [];
        if (brokers === undefined || isCutOff(text, pattern.lastIndex)) return false;
        const prefixEnd = text.lastIndexOf('] ', at) + 2;
        const writer = form === 'brokerLifecycle' ? Number(brokers) : writerBefore(text, prefixEnd);
        const source = { ...findings.sourceLine(form, line), writer };
        for (const broker of brokers.split(',')) {
          findings.brokers.add(kind, Number(broker), source, kind === 'fenced');
        }
        if (form === 'brokerLifecycle') findings.symptoms.noteWriter(Number(brokers));
        findings.modes.add(mode);
        return true;
      },
    ]);

  // A controller that fails logs nothing, and its successor only lists the brokers that are left.
  let isFirstController = false;
  const readElection: LineReader = (text, at) => {
    const [, broker, epoch] = matchAt(ELECTED, text, at) ?? [];
    if (broker === undefined) return false;
    isFirstController = epoch === '1';
    findings.brokers.noteKnown([Number(broker)], line.time);
    return true;
  };
  const readActive: LineReader = (text, at) => {
    const [, list] = matchAt(ACTIVE, text, at) ?? [];
    if (list === undefined) return false;
    const brokers = list.split(',').map(Number);
    findings.brokers.noteKnown(brokers, line.time);
    if (!isFirstController)
      findings.brokers.addActive(brokers, findings.sourceLine('activeBrokers', line));
    findings.modes.add('zookeeper');
    return true;
  };

  return Object.fromEntries([
    ['successfully elected as the controller', readElection],
    ['Currently active brokers', readActive],
    ...readers(KRAFT_CONTROLLER, 'kraft', 'controllerBroker'),
    ...readers(ZOOKEEPER_CONTROLLER, 'zookeeper', 'controllerBroker'),
    ...readers(KRAFT_BROKER, 'kraft', 'brokerLifecycle'),
    ...readers(ZOOKEEPER_BROKER, 'zookeeper', 'brokerLifecycle'),
  ]);
};
