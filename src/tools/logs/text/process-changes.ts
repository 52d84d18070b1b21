import { commandIn } from './prompt';

const CHANGES_CLUSTER = new RegExp(
  [
    /\b(?:(?:systemctl|supervisorctl|docker|podman)\b.{0,80}|(?:service |init\.d\/)\S{1,80}) (?:stop|restart|kill|pause|rm|down)\b(?!:)/,
    /\b(?:kubectl|oc|k) (?:.{0,80} )?(?:delete|drain|scale|restart) /,
    /\b(?:pkill|killall|xargs kill)\b|\bkill [-\d$`]/,
    /(?:^|[$#] ?|\b(?:sudo|systemctl|ssh \S{1,80}) ["']?)(?:reboot|poweroff|shutdown)(?: -| now|["']?$)/,
    /kafka-server-stop|kafka-reassign.{0,400}--execute|kafka-topics.{0,400}--(?:create|alter)/,
  ]
    .map(({ source }) => source)
    .join('|'),
);
/** What systemd, Kubernetes, Docker and `nc` print for a process that is not running. */
const DOWN =
  /\bActive: (?:failed|inactive|(?:de)?activating)|\b0\/\d +(?!Completed)[A-Z]|\d\/\d +(?:CrashLoop|Terminating|Error|OOM)|\b(?:Exited|Restarting) \(\d|\bContainer \S+ +(?:Stopped|Killed)|^(?:nc|Ncat): .*(?:refused|timed out|No route)/;
/** Such a change is complete when its command returns, so an output below it shows the result. */
const COMPLETES = /(?<!rollout) restart\b|kafka-(?:reassign|topics)/;
const STARTS =
  /\b(?:systemctl|supervisorctl|docker|podman|service|init\.d)\b.{0,80} (?:start|unpause|up)\b|kafka-server-start/;

const VERB = /\b(?:stop|restart|kill|pause|rm|down|start|unpause|up)\b/;
const HOST_IN_PROMPT = /@[\w.-]+/;

/** What a command or a status line says about the cluster's processes and topics. */
interface ProcessChange {
  /** `completed`: a restart, or a change to a topic. */
  readonly kind: 'stop' | 'start' | 'completed';
  /** Equal in a stop and a start only if they name the same process, through the same program on the same host. */
  readonly targets: readonly string[];
}

/** One for each command on the line that changes something. */
export function processChangesIn(text: string): ProcessChange[] {
  if (DOWN.test(text)) return [{ kind: 'stop', targets: [text] }];
  if (kindOf(text) === null) return [];
  const commands = commandIn(text) ?? text;
  const [host = ''] = HOST_IN_PROMPT.exec(text.slice(0, -commands.length)) ?? [];
  return commands.split(/ ?(?:;|&&) ?/).flatMap((command) => {
    const kind = kindOf(command);
    const [program = '', rest = ''] = command.replace(/sudo |\.service|["']| #.*/g, '').split(VERB);
    const names = program.endsWith('kafka-server-') ? null : rest.match(/(?<= )\w\S*/g);
    const targets = (names ?? ['']).map((name) => `${name} ${program} ${host}`);
    return kind === null ? [] : [{ kind, targets }];
  });
}

function kindOf(command: string): ProcessChange['kind'] | null {
  if (CHANGES_CLUSTER.test(command)) return COMPLETES.test(command) ? 'completed' : 'stop';
  return STARTS.test(command) ? 'start' : null;
}
