import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import chineseEssay from 'virtual:essay.zh';
import fidelity from 'virtual:fidelity';
import chineseGlossary from 'virtual:glossary.zh';
import { isrSections } from '#content/isr-sections';
import { scenarios } from '#content/catalogue';
import { loadLanguageAndLessons } from '#content/load-language';
import { defined } from '#sim/core/testing/defined';
import { choose, ENGLISH } from '#base/i18n/texts';
import { learnEntryOf } from '#worker/learn/entries';
import { glossaryParts } from '../../ui/glossary/glossary';
import { isrPageDocument, scenarioDocument } from './documents';
import { essaySections } from './essay-sections';
import { hasFurtherReading, leftOutSubjects } from './left-out';
import { Search } from './search';
import { idOf, SOURCES } from './testing/sources';
import { wordsOf } from './words';

const { entries } = SOURCES;
const search = new Search(SOURCES);
const found = (query: string) => search.find(query).map(idOf);

test.each([
  ['under-replicated', 'follower-leaves-the-isr'],
  ['data loss', 'unclean-leader-election'],
  ['FENCED_LEADER_EPOCH', 'deposed-leader-is-fenced'],
  ['min.insync.replicas', 'acks-and-min-isr'],
  ['KIP-101', 'truncation-to-high-watermark'],
  ['what happens when the leader crashes', 'leader-failover'],
  ['truncating', 'log-truncation'],
  ['trunc', 'log-truncation'],
  ['idempotant', 'term:idempotent-producer-idempotence'],
  ['数据丢失', 'unclean-leader-election'],
  ['日志为什么截断', 'log-truncation'],
  ['更换broker', 'question:how-do-i-replace-a-dead-broker'],
])('“%s” finds %s among the first three', (query, id) => {
  expect(found(query).slice(0, 3)).toContain(id);
});

test.each([
  ['KIP-101', ['KIP 101', 'kip101', ' kip_101 ', 'ＫＩＰ－１０１']],
  ['under-replicated', ['Under Replicated', 'underreplicated']],
  [
    'FENCED_LEADER_EPOCH',
    ['fenced-leader-epoch', 'FencedLeaderEpochException', 'fencedleaderepochexception'],
  ],
  ['min.insync.replicas', ['MIN_INSYNC_REPLICAS', 'min.in.sync.replicas']],
])('other spellings of %s find the same scenarios', (query, spellings) => {
  expect(found(query)).not.toEqual([]);
  for (const spelling of spellings)
    expect(found(spelling), spelling).toEqual(expect.arrayContaining(found(query)));
});

test.each([
  'KIP-10',
  'KIP-1011',
  'leader zookeeperish',
  'RecordTooLargeException',
  'how to bake a cake',
  '.*',
  '([\\',
  '的',
])('“%s” finds nothing', (query) => {
  expect(found(query)).toEqual([]);
});

test('a title ranks above a caption, and only the caption is quoted', () => {
  const [first, second] = entries.filter(({ group }) => group === 'kafka');
  if (first === undefined || second === undefined) throw new Error('Learn lists nothing.');
  const results = new Search({
    ...SOURCES,
    entries: [
      { ...first, texts: ['Nothing happens. A walrus appears.'] },
      { ...second, title: 'The walrus' },
    ],
  }).find('walrus');
  expect(results).toMatchObject([
    { entry: { id: second.id }, excerpt: null },
    { entry: { id: first.id }, excerpt: 'A walrus appears.' },
  ]);
});

test.each([
  ['what is a partition', ['term:partition']],
  ['What is the ISR?', ['term:isr']],
  ['HW vs LEO', ['term:high-watermark-hw', 'term:leo-log-end-offset']],
])('“%s” gives the definition first, and little else', (query, terms) => {
  expect(found(query).slice(0, terms.length)).toEqual(terms);
  expect(found(query).length).toBeLessThanOrEqual(5);
});

test('an article’s takeaway and Try it, and the sections on the ISR, are searched', () => {
  const indexed = new Set(
    entries.flatMap((entry) => Object.values(scenarioDocument(entry).fields).flat()),
  );
  const texts = scenarios.flatMap(({ conclusion, tryIt }) => [
    conclusion?.takeaway,
    tryIt?.question,
    tryIt?.explanation,
  ]);
  expect(texts.filter((text) => text !== undefined && !indexed.has(text))).toEqual([]);
  expect(isrPageDocument().fields.body).toEqual(
    expect.arrayContaining(isrSections().map(({ text }) => text)),
  );
});

test.each([
  ['what is an offline partition', 'term:offline-partition'],
  ['fix offline partitions', 'message:OFFLINE_PARTITIONS'],
  ['分区离线怎么办', 'message:OFFLINE_PARTITIONS'],
  ['what happens when a broker fails', 'leader-failover'],
  ['how to recover from a broker failure', 'question:how-do-i-replace-a-dead-broker'],
])('the form of “%s” decides which kind of page comes first', (query, id) => {
  expect(found(query)[0]).toBe(id);
});

test.each([
  ['data loss', 'course'],
  ['the leader is cut off', 'course'],
  ['what happens when every replica is down', 'course'],
  ['acknowledged records were truncated', 'course'],
  ['the ISR has only the leader', 'course'],
  ['a leader with a slow disk', 'kafka'],
  ['the AlterPartition response is lost', 'kafka'],
  ['UNKNOWN_LEADER_EPOCH', 'kafka'],
])('the first scenario for “%s” is of the group %s', (query, group) => {
  expect(search.find(query).find(({ kind }) => kind === 'scenario')).toMatchObject({
    entry: { group },
  });
});

test('an advanced scenario that scores higher precedes a lesson only if the query names it', () => {
  const entry = defined(entries[0]);
  const lesson = {
    ...entry,
    id: 'lesson',
    title: 'Arctic animals',
    terms: ['walrus', 'meets narwhal', 'tusk and flipper', 'ice '.repeat(30)],
    keyPoints: [],
  };
  const advanced = {
    ...lesson,
    id: 'case',
    group: 'kafka',
    level: 'advanced',
    title: 'A walrus meets a narwhal',
    terms: ['walrus', 'tusk'],
    summary: 'A walrus, a walrus and a walrus.',
  } as const;
  const first = (query: string, level: 'beginner' | 'advanced') =>
    new Search({
      entries: [lesson, { ...advanced, level }],
      glossary: [],
      questions: [],
      leftOut: [],
    })
      .find(query)
      .map(idOf);
  expect(first('walrus', 'beginner')).toEqual(['case', 'lesson']);
  expect(first('walrus', 'advanced')).toEqual(['lesson', 'case']);
  expect(first('walrus tusk', 'advanced')).toEqual(['case', 'lesson']);
  expect(first('walrus meets narwhal', 'advanced')).toEqual(['case', 'lesson']);
});

const ON_THE_ISR = [
  'how does a follower leave and rejoin the ISR',
  'How a follower leaves the ISR and rejoins it',
  'Walk through what happens, step by step, when a follower falls out of the ISR and later rejoins.',
  'how does a replica drop out of the ISR and get back in',
  'how are replicas removed from and added to the ISR',
  'how do replicas join and leave the in-sync replica set',
  'how does the ISR shrink and expand',
  'follower falls out of ISR and comes back',
  'follower 如何离开 ISR 又重新加入',
  '副本是怎么被踢出 ISR 又加回来的',
];

const BASICS = [
  ['what is the default acks', 'acks 的默认值', 'acks-values'],
  ['default replication factor', '副本因子默认是多少', 'replication-factor-values'],
  ['how to change the replication factor', '副本因子怎么修改', 'change-the-replication-factor'],
  [
    'where do I set min.insync.replicas',
    'min.insync.replicas 在哪里配置',
    'min-insync-replicas-values',
  ],
  ['how many broker failures can I survive', '最多能挂几个 broker', 'how-many-brokers-can-fail'],
  ['safe settings for production', '生产环境怎么配置才安全', 'safe-settings'],
] as const;

test.each([
  ['en', './learn/isr/'],
  ['zh', './zh/learn/isr/'],
] as const)(
  'the page in %s answers the simplest questions first, asked in either language',
  async (language, href) => {
    choose(await loadLanguageAndLessons(language));
    onTestFinished(() => {
      choose(ENGLISH);
    });
    const glossary = language === 'zh' ? glossaryParts(chineseGlossary) : SOURCES.glossary;
    const page = new Search({ ...SOURCES, glossary, entries: scenarios.map(learnEntryOf) });
    for (const query of ON_THE_ISR)
      expect.soft(page.find(query)[0], query).toMatchObject({ page: { href } });
    for (const [english, chinese, id] of BASICS)
      for (const query of [english, chinese])
        expect.soft(page.find(query).map(idOf)[0], query).toBe(`question:${id}`);
  },
);

const ANSWERED = [
  ['are two replicas enough', '两个副本够吗', 'question:are-two-replicas-enough'],
  [
    'follower catch up after old segments are deleted',
    '日志段被删除后 follower 怎么追上',
    'question:catching-up-after-old-segments-are-deleted',
  ],
  ['read/write splitting', '读写分离', 'question:why-no-read-write-splitting'],
  ['AR', '什么是 AR', 'term:ar-assigned-replicas'],
  ['OSR', 'OSR 是什么', 'term:osr'],
  ['remote LEO', '远程副本的 LEO 怎么更新', 'question:what-is-the-remote-leo'],
  [
    'truncation to the high watermark',
    '高水位截断',
    'question:does-a-follower-truncate-to-the-high-watermark',
  ],
  ['KIP-101 second story', '两个副本同时断电 数据不一致', 'divergence-after-two-crashes'],
  ['disaster recovery', '容灾', 'question:what-does-isrscope-leave-out'],
] as const;

test.each(['en', 'zh'] as const)(
  'the page in %s finds what study guides ask among the first two, asked in either language',
  async (language) => {
    choose(await loadLanguageAndLessons(language));
    onTestFinished(() => {
      choose(ENGLISH);
    });
    const glossary = language === 'zh' ? glossaryParts(chineseGlossary) : SOURCES.glossary;
    const page = new Search({ ...SOURCES, glossary, entries: scenarios.map(learnEntryOf) });
    for (const [english, chinese, id] of ANSWERED)
      for (const query of [english, chinese])
        expect.soft(page.find(query).slice(0, 2).map(idOf), query).toContain(id);
  },
);

test('the three subjects that have further reading are the ones that say so', () => {
  expect(SOURCES.leftOut.filter(hasFurtherReading).map(({ title }) => title)).toEqual([
    expect.stringContaining('Transactions'),
    'Tiered storage',
    expect.stringContaining('MirrorMaker'),
  ]);
});

test('a Chinese question finds the Chinese definition', () => {
  const chinese = new Search({ ...SOURCES, glossary: glossaryParts(chineseGlossary) });
  expect(chinese.find('什么是高水位？')[0]).toMatchObject({
    term: { title: '高水位 (high watermark, HW)' },
  });
});

test.each(['KIP-966', 'NotEnoughReplicasException', 'broker.session.timeout.ms'])(
  '%s lists every scenario that is tagged with it',
  (name) => {
    const tagged = entries.filter(({ terms }) => terms.includes(name)).map(({ id }) => id);
    expect(tagged.length).toBeGreaterThan(5);
    expect(found(name)).toEqual(expect.arrayContaining(tagged));
  },
);

test.each(SOURCES.leftOut)('“$title” is found as left out by each of its phrases', (subject) => {
  for (const phrase of subject.phrases) {
    expect(search.find(phrase), phrase).toContainEqual({ kind: 'left-out', subject });
  }
});

test('no title of a scenario, a term or a question is reported as left out', async () => {
  const titles = [
    ...entries.map(({ title }) => title),
    ...SOURCES.glossary.flatMap(({ terms }) => terms.flatMap(({ names }) => names)),
    ...SOURCES.questions.flatMap(({ questions }) => questions.map(({ ask }) => ask)),
  ];
  await fc.assert(
    fc.property(fc.noBias(fc.constantFrom(...titles)), (title) => {
      expect(search.find(title)[0]?.kind).not.toBe('left-out');
    }),
  );
});

test('a subject is left out only while docs/fidelity.md has its row', () => {
  const [row] = SOURCES.leftOut;
  const query = row?.phrases[0] ?? '';
  const edited = fidelity.map((block) =>
    block.kind === 'table' ? { ...block, rows: block.rows.slice(1) } : block,
  );
  const kinds = (from: Search) => from.find(query).map(({ kind }) => kind);
  expect(kinds(search)).toContain('left-out');
  expect(kinds(new Search({ ...SOURCES, leftOut: leftOutSubjects(edited) }))).not.toContain(
    'left-out',
  );
});

test('a left-out subject brings no scenarios that only share its words', () => {
  const phrases = ['consumer reads from a follower'];
  const leftOut = [{ title: 'Follower reads', reason: '', phrases }];
  const ids = (query: string) => new Search({ ...SOURCES, leftOut }).find(query).map(idOf);
  expect(ids('consumer reads from follower')).toEqual(['left-out:Follower reads']);
  expect(ids('consumer reads fail when a follower is down')).not.toContain(
    'left-out:Follower reads',
  );
});

test.each([
  ['when is an offset committed', 'how-a-record-is-committed'],
  ['how many partitions are under replicated', 'question:under-replicated'],
  ['number of partitions offline', 'one-crash-many-partitions'],
  ['leader gets a fetch from a follower', 'leader-and-followers'],
  ['ISR shrinks on several partitions', 'follower-leaves-the-isr'],
  ['how many partitions per broker', 'topic-across-brokers'],
  ['ordering across partitions', 'topic-across-brokers'],
  ['multiple partitions', 'topic-across-brokers'],
  ['partition key', 'topic-across-brokers'],
  ['only some keys fail when a broker is down', 'one-crash-many-partitions'],
  ['rolling restart', 'restarting-a-cluster'],
  ['one broker leads all partitions after a restart', 'leader-imbalance'],
  ['leaders are unbalanced', 'leader-imbalance'],
  ['rack awareness', 'rack-aware-placement'],
  ['多个分区', 'topic-across-brokers'],
  ['leader 倾斜', 'leader-imbalance'],
  ['机架感知', 'rack-aware-placement'],
  ['重新分配', 'moving-a-replica'],
  ['迁移', 'moving-a-replica'],
  ['分区迁移', 'moving-a-replica'],
  ['增加副本因子', 'raising-the-replication-factor'],
  ['disk full', 'disk-failure'],
  ['No space left on device', 'disk-failure'],
  ['KafkaStorageException', 'disk-failure'],
  ['KAFKA_STORAGE_ERROR', 'disk-failure'],
  ['JBOD', 'disk-failure'],
  ['log.dirs', 'disk-failure'],
  ['broker ran out of disk space', 'disk-failure'],
  ['log directory offline', 'disk-failure'],
  ['磁盘满', 'disk-failure'],
  ['磁盘写满了怎么办', 'disk-failure'],
  ['磁盘空间不足', 'disk-failure'],
  ['坏盘', 'disk-failure'],
  ['磁盘故障', 'disk-failure'],
  ['日志目录离线', 'disk-failure'],
  ['acks=all times out after a disk failure', 'failed-log-dir-stalls-writes'],
  ['slow disk', 'slow-leader-disk'],
  ['high disk latency on the leader', 'slow-leader-disk'],
  ['磁盘慢', 'slow-leader-disk'],
  ['slow disk', 'slow-disk-flapping'],
  ['ISR flapping', 'slow-disk-flapping'],
  ['慢盘', 'slow-disk-flapping'],
  ['ISR 抖动', 'slow-disk-flapping'],
  ['client.rack', 'reading-from-a-follower'],
  ['replica.selector.class', 'reading-from-a-follower'],
  ['fetch from follower', 'reading-from-a-follower'],
  ['can a consumer fetch from a follower instead of the leader', 'reading-from-a-follower'],
  ['KIP-392', 'reading-from-a-follower'],
  ['消费者可以从follower读取吗', 'reading-from-a-follower'],
  ['消费者从副本读取', 'reading-from-a-follower'],
  ['能从从副本上消费吗', 'reading-from-a-follower'],
  ['就近读取', 'reading-from-a-follower'],
  ['consumer stuck with client.rack', 'consumer-on-a-frozen-follower'],
  ['my consumers stopped', 'question:why-did-my-consumers-stop'],
  ['what should min.insync.replicas be', 'question:what-should-min-insync-replicas-be'],
  ['reassignment target broker is down', 'reassignment-target-is-down'],
  ['消费者卡住', 'consumer-on-a-frozen-follower'],
  ['throttle', 'moving-a-replica'],
  ['leader.replication.throttled.rate', 'moving-a-replica'],
  ['限流', 'moving-a-replica'],
  ['副本迁移', 'moving-a-replica'],
  ['reassignment stuck', 'throttle-too-low'],
  ['leader.replication.throttled.rate', 'throttle-too-low'],
  ['reassignment never completes', 'throttle-too-low'],
  ['重新分配卡住', 'throttle-too-low'],
  ['分区迁移一直不完成', 'throttle-too-low'],
])('“%s” is about something modelled, and finds %s', (query, id) => {
  expect(found(query)[0]).not.toMatch(/^left-out/);
  expect(found(query).slice(0, 3)).toContain(id);
});

test.each([
  ['linger.ms', 'Batches'],
  ['batch.size', 'Batches'],
  ['how do I commit offsets', 'Consumer groups'],
  ['when does a consumer commit offsets', 'Consumer groups'],
  ['transactions and the high watermark', 'Transactions'],
])('“%s” leads with the left-out subject “%s”', (query, title) => {
  expect(found(query)[0]).toContain(`left-out:${title}`);
});

test.each(['从副本从主副本读取', '从副本拉取数据', '消费者从leader读取'])(
  '“%s” is not about reading from a follower',
  (query) => {
    expect(wordsOf(query).join(' ')).not.toContain('read from follower');
  },
);

test.each([
  'what is replication',
  'how does replication work',
  'How does Kafka replication work?',
  'what is kafka',
  'What is Apache Kafka?',
  'how does kafka work',
  'kafka basics',
  'Kafka是什么',
  '什么是复制',
])('“%s” leads to lesson 1', (query) => {
  expect(found(query)[0]).toBe('leader-and-followers');
});

test.each([
  'From an alert to its cause',
  'runbook',
  'ReassigningPartitions > 0',
  '从告警到原因',
  'UnderReplicatedPartitions > 0 for 30 s on broker 2',
  'kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount 4',
  'kafka_controller_kafkacontroller_offlinepartitionscount{instance="kafka-2:9404"} 5',
  '[FIRING:1] KafkaReplicasOutOfSync prod-eu (severity=critical team=platform)',
  'ALARM: "msk-prod-urp" in EU (Ireland)',
])('“%s” finds the method first', (query) => {
  expect(found(query).find((id) => !id.startsWith('left-out:'))).toBe(
    'question:from-an-alert-to-its-cause',
  );
});

test.each(['acks=1', 'min.insync.replicas > 2'])('“%s” is not taken for an alert', (query) => {
  expect(found(query)).not.toContain('question:from-an-alert-to-its-cause');
});

test.each([
  ['why not a majority', 'majority', 'majority'],
  ['does Kafka fsync', 'disk', 'fsync'],
  ['is replication synchronous', 'majority', 'synchronous'],
  ['why do followers pull', 'one-machine', 'follower'],
])(
  '“%s” finds the essay’s section %s among the first three, with a paragraph',
  (query, id, word) => {
    const hit = search
      .find(query)
      .slice(0, 3)
      .find((result) => result.kind === 'essay');
    expect(hit?.section.id).toBe(id);
    expect(hit?.excerpt).toContain(word);
  },
);

test('the essay’s list of sources is not searched, in either language', () => {
  for (const essay of [SOURCES.essay ?? [], chineseEssay]) {
    expect(JSON.stringify(essay)).toContain('KIP-595');
    const sections = essaySections(essay);
    expect(sections.map(({ id }) => id)).not.toContain('sources');
    expect(JSON.stringify(sections.at(-1))).not.toContain('KIP-595');
  }
});
