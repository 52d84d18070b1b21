import type { Findings } from '../store/findings';
import type { NodeSetting } from '../store/zones';
import { detach } from '../text/detach';
import type { LineReader } from './family';
import type { Line } from './line';
import { matchAt, sticky } from './patterns';

const ASSIGNMENT = sticky`([a-z.]+) *= *(.{0,300}?)( sensitive=\w+(?: synonyms=\{.*)?)?\s*$`;
/** Nothing, or the prefix of a wrapper such as docker compose, kubectl, journald or grep. */
const BEFORE_KEY = /^[^#!]*(?:[|:>\]\t]|\dZ|\w-\d+-)\s*$|^\s*$/;
const LONGEST_PREFIX = 300;
/** The parts of a prefix that change from line to line: a time, and grep's line number. */
const CHANGING = /\d\d:\d\d:\d\d[\d.,]*|(?:^|[:-])\d+[:-]\s*$|\s/g;
const PLAIN_ZONE = /^[^\s$#{}<>"'\\]*$/;
const DESCRIBED_SETTING = /^[\s>]*[\w.-]+=.* sensitive=(?:true|false)(?: synonyms=\{.*\})?\s*$/;

/** A node's id, roles and `broker.rack`, in properties, "KafkaConfig values" and the output of `kafka-configs`. */
export class NodeSettings {
  /** The broker that `kafka-configs` is describing, and the command that asked for it. */
  private described: { readonly broker: number | null; readonly command: string } | null = null;

  constructor(
    private readonly findings: Findings,
    private readonly line: Line,
  ) {}

  /** `kafka-configs` begins to describe a broker, the default for all brokers, or something else. */
  describe(subject: number | 'default' | null): void {
    const { command } = this.findings.outputs;
    const broker = subject === 'default' ? null : subject;
    this.described = subject === null ? null : { broker, command };
  }

  readonly read: LineReader = (text, at) => {
    const before = text.slice(0, at);
    if (at > LONGEST_PREFIX || !BEFORE_KEY.test(before)) return false;
    const [, key = '', value = '', description] = matchAt(ASSIGNMENT, text, at) ?? [];
    const setting = settingOf(key, value);
    if (setting === null) return false;
    const { zones, outputs } = this.findings;
    const { broker = null, command } = this.described ?? {};
    if (description === undefined || broker === null || command !== outputs.command)
      zones.addSetting(`${before.replace(CHANGING, '')} ${outputs.command}`, setting);
    else if (setting.kind === 'controllerOnly') zones.addController(broker);
    else if (setting.kind === 'zone' && setting.zone !== undefined) zones.add(broker, setting.zone);
    // Any other prefix may be prose.
    const isKnown =
      setting.kind === 'id' || (setting.kind === 'zone' && setting.zone !== undefined);
    return isKnown && /^[\s>]*$/.test(before);
  };

  readers(): Record<string, LineReader> {
    return {
      'broker.rack': this.read,
      'broker.id': this.read,
      'node.id ': this.read,
      'node.id=': this.read,
      ' sensitive=': () => this.described !== null && DESCRIBED_SETTING.test(this.line.text),
    };
  }
}

function settingOf(key: string, value: string): NodeSetting | null {
  if (key === 'process.roles')
    return /^\[?controller\]?$/.test(value) ? { kind: 'controllerOnly' } : null;
  if (key === 'broker.rack') {
    const zone = PLAIN_ZONE.test(value) ? detach(value) : undefined;
    return { kind: 'zone', zone: zone === 'null' ? null : zone };
  }
  const isId = (key === 'broker.id' || key === 'node.id') && /^\d{1,10}$/.test(value);
  return isId ? { kind: 'id', id: Number(value) } : null;
}
