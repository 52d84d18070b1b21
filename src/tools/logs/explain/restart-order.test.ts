import { expect, test } from 'vitest';
import type { OutputOrder } from '../evidence';
import { readIncident, writeIncident } from '../incident/incident-file';
import { readEvidence } from '../read-evidence';
import { at, described, updated } from '../testing/short-states';
import { explainPartition } from './explain';
import { adviseRestart } from '../testing/cluster-of';
import { safeToRestart } from './restart';

const HEALTHY = described('1,2,3');
const [EARLY, LATE] = ['2025-03-04 10:00:00\n', '2025-03-04 11:00:00\n'];
const LOG = `${at(5, 'Something happened')}\n`;
const SHRUNK = `${at(5, updated(1, '1,2', 4))}\n`;
const ALTER = 'kafka-configs --alter --entity-type topics --entity-name t';
const COUNT = '$ kafka-topics --describe --under-replicated-partitions | wc -l';
const NAMES = Array.from({ length: 100 }, (_, index) => `k${index}`);
const withId = (id: string) =>
  HEALTHY.replace('PartitionCount', `TopicId: ${id.repeat(22)} PartitionCount`);
const date = (time: string) => `Tue Mar  4 ${time} 2025\n`;
const rejected = (minimum: number) =>
  `${at(5, '[ReplicaManager broker=1] Error processing append')}\nThe size of the current ISR Set(1) is insufficient to satisfy the min.isr requirement of ${minimum} for partition t-0\n`;

function expectSafe(text: string, brokers: number[], order?: OutputOrder): void {
  const evidence = readEvidence(text, order);
  const file = { text: writeIncident(evidence.partitions, evidence), name: null };
  for (const each of [evidence, readIncident(file)])
    expect(safeToRestart(adviseRestart(each))).toEqual(brokers);
}

test.each(
  Object.entries({
    'a later line': EARLY + HEALTHY + LOG,
    'a later line among older ones': LOG + LOG.replace('03-04', '03-01') + EARLY + HEALTHY,
    'a line without a time': `${LOG}${LATE}${HEALTHY}INFO Terminating process`,
    'a line without a year': `${LATE}${HEALTHY}Mar 04 11:05:00 k3 systemd[1]: Stopped Kafka.`,
    'a JSON line': `${EARLY}${HEALTHY}{"timestamp":1741083300000,"message":"Stopped"}`,
    'a container’s line': `${EARLY}${HEALTHY}Logs:\n{"log":"Killed","time":"2025-03-04T10:15:00.000Z"}`,
    'a named zone against none': LOG + date('11:00:00 CET') + HEALTHY,
    'an offset against none': `${LOG}2025-03-04T10:00:00-05:00\n${HEALTHY}`,
    'UTC against none': date('11:00:00 UTC') + HEALTHY + LOG,
    'a date in UTC below the log': LOG + date('11:00:00 UTC') + HEALTHY,
    'two zones': date('11:00:00 CET') + HEALTHY + date('10:05:00 UTC') + described('1'),
    'position alone': SHRUNK + HEALTHY,
    'a command alone': `${HEALTHY.replace('min.insync.replicas=2', '')}${ALTER} --add-config min.insync.replicas=2`,
    'a continued command': `${HEALTHY}${ALTER} \\\n --add-config min.insync.replicas=3`,
    'a deleted setting': `${HEALTHY}${ALTER} --delete-config min.insync.replicas`,
    'a filter in a wrapped command': `$ kafka-topics --describe --to\npic t\n${HEALTHY}`,
    'a filter in a mailed command': `> bin/kafka-topics.sh\n> —describe —topic\n> t\n${HEALTHY}`,
    'a filter in an alias': `$ kt --describe --topic t\n${HEALTHY}`,
    'a part of a saved output': `$ kafka-topics --describe > all\n$ head -2 all\n${HEALTHY}`,
    'a listed topic without rows': `$ kafka-topics --list\nt\nu\n$ kafka-topics --describe\n${HEALTHY}`,
    'an interrupted tool': `${HEALTHY}^C\n`,
    'a topic created later': `${HEALTHY}$ kafka-topics --create --topic u --config min.insync.replicas=2`,
    'a remote stop': `${HEALTHY}ssh -t b2 sudo /etc/init.d/kafka stop # for the upgrade`,
    'a stop in another shell': `${HEALTHY}➜  kafka git:(main) ✗ docker compose stop k2`,
    'a crashing pod': `${HEALTHY}kafka-2   0/1   CrashLoopBackOff   4   9m`,
    'a stop that the output does not show': `$ systemctl stop kafka\n${HEALTHY}`,
    'two clusters': EARLY + withId('a') + LATE + withId('b'),
    'a later count of partitions in trouble': `${HEALTHY}${COUNT}\n6\n`,
    'the end of a row at the top': `as: 3,1,2\tIsr: 1,2\n${HEALTHY}`,
    'a later timeout': `${HEALTHY}$ kafka-topics --describe\nError while executing topic command`,
    'a later failure of kcat': `${HEALTHY}$ kcat -L\n% ERROR: Failed to acquire metadata`,
    'a later stop': `${HEALTHY}root@k3:~# systemctl stop kafka\n`,
    'a pod deleted later': `${HEALTHY}Then:\nkubectl -n a delete pod kafka-2\n`,
    'a script of one’s own': `${HEALTHY}$ ./roll 2\n`,
    'a script after a harmless command': `${HEALTHY}$ date && roll 2\n`,
    'a command without a prompt': `${HEALTHY}terraform apply\n`,
    'a command at the root prompt': `${HEALTHY}# iptables -A INPUT -j DROP\n`,
    'a command below older logs': `${LATE}${HEALTHY}${LOG}helm upgrade kafka\n`,
    'another tool’s output': `${HEALTHY}/dev/sdb  100G  100G  0 100% /data\n`,
    'a metric': `${HEALTHY}kafka.replication.under_replicated_partitions: 4\n`,
    'a report in a question': `${HEALTHY}Broker 3 crashed, can I restart 2?`,
    'a report in Chinese': `${HEALTHY}三号挂了`,
    'a reply above the output': `Broker 3 is down now. We want to restart 2.\n${HEALTHY}`,
    'an error below the output': `${HEALTHY}We saw an ERROR at 10:15:00.`,
    maintenance: `${HEALTHY}I am patching broker 3 right now, which one can go next?`,
    'a remark on other topics': `Here is just the orders topic, we have 40 more:\n${HEALTHY}`,
    'a remark on its age': `This is from yesterday.\n$ kafka-topics --describe\n${HEALTHY}`,
    'a topic that only kafka-configs has': `${HEALTHY}Dynamic configs for topic u are:\n`,
    'a start of another broker': `$ docker stop k2\n$ docker stop k3\n$ docker start k3\n${HEALTHY}`,
    'a pod deleted just before': `$ kubectl delete pod kafka-2\n${HEALTHY}`,
    'a stop at a prompt with a time': `[2025-03-04 10:59:58] root@h:~# systemctl stop kafka\n${LATE}${HEALTHY}`,
    'a failed query below older logs': `${LATE}${HEALTHY}${LOG}$ kafka-topics --describe\na.b.TimeoutException: late`,
    'a script between two outputs': `${LATE}${HEALTHY}$ ./roll 2\n${EARLY}${HEALTHY}`,
    'a status like YAML': `${HEALTHY}state: exited`,
    'a command like a comment': `${HEALTHY}# halt`,
    'a script in a pipe': `${HEALTHY}$ cat hosts|xargs ./roll`,
    'any other sentence above': `We lost a node after I sent this.\n${HEALTHY}`,
    'a comment above': `# saved on Friday\n${HEALTHY}`,
    'a login’s date': `${LATE}${HEALTHY}Last login: ${EARLY}${described('1')}`,
    'a planned date': `$ date\n${EARLY}${described('1')}Planned: ${LATE}${HEALTHY}`,
    'a file saved before a restart': `$ kafka-topics --describe > a\n$ docker restart k3\n$ cat a\n${HEALTHY}`,
    'a date above a saved file': `${EARLY}${described('1')}${LATE}$ cat a\n${HEALTHY}`,
    'a last row without the others’ columns':
      described('1,2,3\tElr: \tLastKnownElr: ') + described('1,2', 'u'),
    'a script that names the only topic': `$ make describe TOPIC=t\n${HEALTHY}`,
    'a refused connection above': `$ nc -z k3 9092\nnc: connect to k3 failed: Connection refused\n${HEALTHY}`,
    'a short report above': `broker3 down\n${HEALTHY}`,
    'a sentence inside a session': `$ date\n${EARLY}We lost a node since.\n$ kafka-topics --describe\n${HEALTHY}`,
    'a report like a chat’s name': `${HEALTHY}broker hung 10:15`,
    'a report like a time zone': `${HEALTHY}2025-03-04 11:00:00 GONE`,
    'a report like a signature': `${HEALTHY}Thanks\nBroker Three Is Down`,
    'a start of a similar name': `$ docker stop kafka-a\n$ docker start kafka-b\n${HEALTHY}`,
    'a start on another host': `me@a:~$ systemctl stop kafka\nme@b:~$ systemctl start kafka\n${HEALTHY}`,
    'a stop beside a restart': `$ docker restart k2 && docker stop k3\n${HEALTHY}`,
    'a stop while another broker is missing': `$ docker stop k2\n${described('1,2')}`,
    'a stop after a broker went missing': `${described('1,2')}$ kill 7\n${described('1,2')}`,
    'a restart that failed': `$ systemctl restart kafka\nJob for kafka.service failed.\n${HEALTHY}`,
    'a start that prints a sentence': `$ docker kill k2\n$ docker start k2\nNo space left on device\n${HEALTHY}`,
    'a unit that is not active': `$ systemctl is-active kafka\ninactive\n${HEALTHY}`,
    'a stop after a saved outage': `$ cat a\n${described('1,2')}$ kill 7\n$ kt --describe\n${described('1,2')}`,
    'two stops and one missing broker': `$ docker stop k3\n$ kill 7\n${described('1,2')}${described('1,2', 'u')}`,
    'two stops with one number': `$ docker stop east-3 west-3\n${described('1,2')}`,
    'more stops than are followed': `$ docker stop ${NAMES.join(' ')} last\n$ docker start ${NAMES.join(' ')}\n${HEALTHY}`,
    'a tool’s name as a script’s argument': `${HEALTHY}$ ssh k3 ./roll.sh kcat\n`,
    'a saved file after another tool’s query': `$ docker restart k3\n$ kafka-configs --describe\n$ cat a\n${HEALTHY}`,
    'an earlier output with more partitions': HEALTHY.replace('Count: 1', 'Count: 5') + HEALTHY,
    'more lines': `${HEALTHY}... (212 more lines)`,
    'omitted lines': `${HEALTHY}[output truncated]`,
  }),
)('gives no yes for %s', (_, text) => {
  expectSafe(text, []);
});

test.each(
  Object.entries({
    'older lines': `${LOG}java.io.IOException: closed\n${LATE}${HEALTHY}${LOG}`,
    'a complete list': `$ kafka-topics --list\nt\n$ kafka-topics --desc\nribe\n${HEALTHY}`,
    'an earlier restart': `$ sudo systemctl restart kafka\n$ kafka-topics --describe\n${HEALTHY}`,
    'a question about a command': `${HEALTHY}Can I run systemctl stop kafka?`,
    'another command’s pipe': `$ docker ps | grep kafka\nk1 Up\n$ cat all.txt\n${HEALTHY}`,
    'a stop and a start': `$ docker stop k3\n$ docker start k3\n${HEALTHY}`,
    'a start of each stopped broker': `$ docker stop k2 k3\n$ docker start k2; docker start k3\n${HEALTHY}`,
    'a restart by Compose': `$ docker compose restart k2\n[+] Restarting 1/1\n ✔ Container k2 Started 0.4s\n${HEALTHY}`,
    'Kafka’s own scripts': `$ kafka-server-stop.sh\n$ kafka-server-start.sh -daemon a.properties\n${HEALTHY}`,
    'a namespace named like the topic': `$ kubectl -n t exec k -- kafka-topics --describe\nDefaulted container "kafka" out of: kafka\n${HEALTHY}real 0m2.1s`,
    'one topic id': EARLY + withId('a') + LATE + withId('a'),
    'a count of none': `${HEALTHY}${COUNT}\n0\n$ `,
    'days between two zones': LOG.replace('03-04', '03-01') + date('11:00:00 CET') + HEALTHY,
    'settings and prose': `Here is the current state:\n${HEALTHY}log4j.rootLogger=INFO, stdout`,
    'a prompt with a time': `[2025-03-04 10:00:00] me@host:~$ kafka-topics --describe\n${HEALTHY}`,
    'the tool’s noise': `[2025-03-04 10:15:00,000] WARN Unused (org.apache.kafka.clients.admin.AdminClientConfig)\n${HEALTHY}`,
    'a stop that an earlier output shows': `$ kill 7\n${EARLY}${described('1,2')}$ ./up\n${LATE}${HEALTHY}`,
    'a question in Chinese': `${HEALTHY}请问现在可以重启哪个 broker？`,
    'one topic, and then all': `$ kt --describe --topic t\n${HEALTHY}$ kt --describe\n${HEALTHY}${described('1,2,3', 'u')}`,
    'a file saved after a restart': `$ docker restart k3\n$ kafka-topics --describe > a\n$ cat a\n${HEALTHY}`,
    'labelled dates': `# taken at ${EARLY}${described('1')}# taken at ${LATE}${HEALTHY}`,
    'an earlier script': `$ ./roll 2\ndone in 3m\n${HEALTHY}`,
    'the end of a mail': `${HEALTHY}\`\`\`\nWe plan to restart broker 2 tonight.\n\nThanks,\nOperations`,
    'the end of a session': `${HEALTHY}[me@k1 ~]$ date\n${date('11:00:00 CET')}[me@k1 ~]$ `,
    'a printed file': `${HEALTHY}$ cat server.properties\n# the id\nnode.id=1\nlog.dirs=/data # fast`,
    'a continued query': `${HEALTHY}$ kafka-configs.sh \\\n --describe --all\nretention.ms=1 sensitive=false synonyms={}`,
    'a lowered minimum': rejected(3) + LATE + HEALTHY,
    'a confirmed command': `${ALTER} --add-config min.insync.replicas=2\n${HEALTHY}`,
  }),
)('keeps the yes for %s', (_, text) => {
  expectSafe(text, [1, 2, 3]);
});

test.each<[OutputOrder]>([['asGiven'], [[0]]])('the order %j covers only logs above', (order) => {
  expectSafe(SHRUNK + HEALTHY, [1, 2, 3], order);
  expectSafe(HEALTHY + LOG, [], order);
  expectSafe(LOG + EARLY + HEALTHY, [], order);
});

test.each([
  ['$ ./roll 2\ndone', 'unknownLine', 1],
  ['Then:\nansible-playbook roll.yml', 'unknownLine', 2],
  ['$ date\n$ docker stop k2', 'possibleChange', 2],
  [LOG + LOG.replace('03-04', '03-01'), 'laterLogs', 1],
])('a doubt names its line in %j, except in a shared incident', (text, kind, line) => {
  const evidence = readEvidence([
    { name: 'a', text: EARLY + HEALTHY },
    { name: 'secret', text },
  ]);
  expect(evidence.doubts).toEqual([{ kind, position: { file: 'secret', line } }]);
  expect(adviseRestart(evidence)?.doubts[0]).toContain(`See line ${line} of “secret”.`);
  expect(writeIncident(evidence.partitions, evidence)).not.toContain('secret');
});

test.each([`${LOG}  its second line {}`, 'min.insync.replicas=2\n# if it failed\n  user="a";'])(
  'the other lines of a log or a configuration in its own file are no doubt (%#)',
  (text) => {
    const files = [
      { name: 'a', text: LATE + HEALTHY },
      { name: 'b', text },
    ];
    expect(readEvidence(files).doubts).toEqual([]);
  },
);

test.each([
  ['Yes, as of 2025-03-04 10:00', EARLY + HEALTHY],
  ['Yes, as of 2025-03-04 10:00', date('10:00:00 CET') + HEALTHY],
  ['Yes, as of 2025-03-04 15:00 UTC', `2025-03-04T10:00:00-05:00\n${HEALTHY}`],
  ['Yes', HEALTHY + LATE + described('1,2,3', 'u')],
])('a yes gives the time of its oldest output: %s', (answer, text) => {
  expect(adviseRestart(readEvidence(text))?.rows[0]?.answer).toBe(answer);
});

test.each([
  ['after.txt', ['after.txt is empty, so the command that wrote it may have failed.']],
  ['kafka-request.log', []],
])('an empty %s raises the doubts %j', (name, doubts) => {
  const files = [
    { name: 'before.txt', text: HEALTHY },
    { name, text: '' },
  ];
  expect(adviseRestart(readEvidence(files, 'asGiven'))?.doubts).toEqual(doubts);
});

test('a stop that the output shows is no doubt', () => {
  expectSafe(`$ docker stop k3\n${described('1,2')}`, [3]);
});

test('a later output gives the minimum ISR, and only bounds the time below it', () => {
  const evidence = readEvidence(rejected(2) + LATE + HEALTHY.replace('=2', '=3'));
  expect(evidence.partitions).toMatchObject([{ minIsr: { value: 3, certain: true } }]);
  const summary = evidence.partitions.flatMap((each) => explainPartition(each, evidence).summary);
  expect(summary.map(({ text }) => text).join()).toContain('for a while');
});

test('a date and a command are recognized, and a timeout is no damage', () => {
  const text = `$ date\n${LATE}$ kafka-topics --describe\n${HEALTHY}Error while executing topic command`;
  expect(readEvidence(text)).toMatchObject({
    unrecognisedSample: [{ line: 6 }],
    damaged: [],
    doubts: [{ kind: 'toolFailed' }],
  });
});

test('a mail’s subject is shown, so that one can judge it', () => {
  expect(readEvidence(`Subject: patching broker 2\n${HEALTHY}`).unrecognisedSample).toMatchObject([
    { text: 'Subject: patching broker 2' },
  ]);
});
