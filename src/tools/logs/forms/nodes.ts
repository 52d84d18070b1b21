import { LIMITS } from '../limits';
import type { Family, LineReader } from './family';
import { matchAt, sticky } from './patterns';

const REGISTRATION = sticky`RegisterBrokerRecord\(brokerId=(\d{1,10}),.{0,200}? brokerEpoch=(-?\d+),.{0,8000}? rack=(?:null|'(.{0,300}?)'), fenced=`;
/** `Node.toString`, which prints `isFenced` from 4.0. */
const NODE = /:\d{1,5} \(id: (\d{1,10}) rack: ([^()]{1,300}?)(?: isFenced: \w+)?\)/g;
const QUORUM_LINE = /KRaft controller|RaftManager/;
/** What may precede a line of a tool: quoting, or the prefix of docker compose or kubectl. */
const START = String.raw`^[\s>]*(?:[\w.-]+ +\| *|\[[\w./-]+\] )?\s*`;
const API_HEADER = new RegExp(
  String.raw`${START}\S+ \(id: (\d{1,10}) rack: (?:(?! isFenced: true)[^()])+\) -> \(\s*$`,
);
const API = new RegExp(
  String.raw`${START}\w+\(\d+\): (?:UNSUPPORTED|\d+(?: to \d+)?)(?: \[(?:un)?usable: [\w ]+\])?,?\s*$`,
);
const API_END = new RegExp(String.raw`${START}\)\s*$`);
const ENDPOINTS_HEADER = new RegExp(
  String.raw`${START}ID\s+HOST\s+PORT\s+RACK\s+(?:STATE\s+)?ENDPOINT_TYPE\s*$`,
);
const ENDPOINT = new RegExp(
  String.raw`${START}(\d{1,10})\s+\S+\s+\d{1,5}\s+(?:(\S.{0,300}?)\s+)??(?:(fenced|unfenced)\s+broker|controller)\s*$`,
);
const LONGEST_TOOL_LINE = 1000;

/**
 * Brokers' zones in registrations, in descriptions of nodes, and in the output of `kafka-broker-api-versions` and
 * `kafka-cluster list-endpoints`. Both tools list every running broker. A line about one that is fenced or does not
 * respond gives its zone but stays unrecognized, so that it puts a describe output in doubt.
 */
export const nodeLines: Family = (findings, line) => {
  const { zones } = findings;
  let readOrdinal = -1;
  /** The running brokers in the open output of a tool, and its last line. An error can take any number of lines. */
  let listed: { brokers: number[]; ordinal: number; hasError: boolean } | null = null;

  function beginList() {
    const brokers: number[] = [];
    findings.brokers.addLive(brokers, findings.outputs.momentOfQuery(line).time);
    return { brokers, ordinal: line.ordinal, hasError: false };
  }

  function listBroker(id: number): void {
    const goesOn = listed !== null && (listed.hasError || listed.ordinal === line.ordinal - 1);
    if (listed === null || !goesOn || listed.brokers.includes(id)) listed = beginList();
    if (listed.brokers.length < LIMITS.brokers) listed.brokers.push(id);
    else findings.brokers.hasLongList = true;
    listed.hasError = false;
    listed.ordinal = line.ordinal;
  }

  function continueList(): true {
    if (listed !== null) listed.ordinal = line.ordinal;
    return true;
  }

  const matchLine = (pattern: RegExp) =>
    line.text.length > LONGEST_TOOL_LINE ? null : pattern.exec(line.text);

  function readApi(): boolean {
    if (matchLine(API) === null) return matchLine(API_END) !== null && continueList();
    line.readNextLine = readApi;
    return continueList();
  }

  function readEndpoint(): boolean {
    const [, id, zone = 'null', state] = matchLine(ENDPOINT) ?? [];
    if (id === undefined) return false;
    if (state === undefined) zones.addController(Number(id));
    else zones.add(Number(id), zone === 'null' ? null : zone);
    if (state === 'unfenced') listBroker(Number(id));
    else continueList();
    line.readNextLine = readEndpoint;
    return state !== 'fenced';
  }

  const readNodes: LineReader = (text) => {
    if (readOrdinal === line.ordinal) return false;
    readOrdinal = line.ordinal;
    for (const [, id, zone = 'null'] of QUORUM_LINE.test(text) ? [] : text.matchAll(NODE)) {
      // Many nodes are made without their rack, so null proves nothing.
      if (zone !== 'null') zones.add(Number(id), zone);
    }
    if (!text.includes(') -> ')) return false;
    const [, id] = matchLine(API_HEADER) ?? [];
    if (id === undefined) {
      if (listed?.ordinal === line.ordinal - 1) listed.hasError = true;
      return false;
    }
    listBroker(Number(id));
    findings.queryOutputs++;
    line.readNextLine = readApi;
    return true;
  };

  return {
    // The id's last digit makes the keyword long enough.
    ...Object.fromEntries(Array.from({ length: 10 }, (_, digit) => [`${digit} rack: `, readNodes])),

    'RegisterBrokerRecord('(text, at) {
      const [, broker, epoch, zone = null] = matchAt(REGISTRATION, text, at) ?? [];
      if (broker === undefined || text.lastIndexOf('Replayed ', at) < 0) return false;
      zones.register(Number(broker), Number(epoch), zone);
      return zone !== null;
    },

    ENDPOINT_TYPE() {
      if (matchLine(ENDPOINTS_HEADER) === null) return false;
      findings.queryOutputs++;
      line.readNextLine = readEndpoint;
      return true;
    },
  };
};
