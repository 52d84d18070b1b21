// Who may import whom. A folder may always import itself; tests may cross folders.
const TEST = '[.](test|spec)[.]ts$|/testing/';
const npm = (name) => `(^|/)node_modules/(@types/)?${name}/`;
const src = (...folders) => `^src/(${folders.join('|')})/`;
const any = (patterns) => patterns.join('|');

const SVELTE = [npm('svelte'), '[.]css$'];
const D3 = npm('d3[a-z-]*');
const MODEL_TABLE = '^src/models/index[.]ts$';
const CLUSTER_INPUTS = '^src/bench/cluster-inputs[.]ts$';
const PROTOCOL = '^src/worker/protocol/';
const MOTION = '^src/app/run/motion[.]ts$';
/** Data that a plugin in vite/ makes when the page is built. */
const VIRTUAL = '^virtual:';
const MESSAGES = '/messages/[^/]+$';
/** What runs a model. Only the worker and the command line may load it. */
const MODEL_RULES = '^src/models/(load[.]ts$|[^/]+/(rules/|explain|(model|decide|create)[.]ts$))';
/** What the page may know of the models: their table, and what describes commands and words events. */
const MODEL_FRONT = [
  MODEL_TABLE,
  '^src/models/(common/|(rule-references|config-forms)[.]ts$|[^/]+/(commands|messages|narration)/)',
];
/** What the page may know of the configuration check. The search itself brings the model's rules along. */
const CHECK_FRONT = '^src/check/((link-)?settings[.]ts$|(result|uncertainty)[.]ts$|settings-text/)';
/** What the page may know of drills. Their simulation brings the model's rules along. */
const DRILLS_FRONT = '^src/drills/(?!simulation/)';
/** What the log reader uses of the settings reader: whole files, and single lines of a log. */
const SETTINGS_READER =
  '^src/check/settings-text/(findings|configured|syntax/(assignments|targets))[.]ts$';
/** The public interface of the drawing layer. Pure code may use only the part without components. */
const DRAWING = '^src/app/drawing/(index|layout|parts)[.]ts$';
const PURE_DRAWING = '^src/app/drawing/(layout|parts)[.]ts$';
const BASE = [src('core', 'i18n', 'input'), npm('valibot')];
const PAGE = [
  ...BASE,
  src('rpc', 'engine', 'lessons', 'files', 'evidence'),
  ...MODEL_FRONT,
  DRILLS_FRONT,
  ...SVELTE,
];
/** Pure functions from data to what is drawn may import no Svelte and no state. */
const PURE = [
  src('core', 'engine', 'i18n', 'evidence', 'app/ui/layout'),
  ...MODEL_FRONT,
  DRILLS_FRONT,
  MESSAGES,
  D3,
  MOTION,
];
const PURE_TYPES = [PROTOCOL, '^src/app/run/(moment|motion)[.]ts$'];

/** The only features that may import others, each with those that it may import. They must not form a circle. */
const FEATURE_EDGES = {
  article: ['try-it'],
  chapter: ['library'],
  compare: ['configuration', 'present', 'reference', 'share'],
  drills: ['library'],
  editor: ['configuration', 'sandbox'],
  home: ['library'],
  homework: ['drills', 'lesson', 'library'],
  library: ['editor', 'playlists'],
  'open-files': ['editor', 'incident', 'playlists'],
  pictures: ['playlists', 'present', 'try-it'],
  playlists: ['present'],
  present: ['try-it'],
  recap: ['library'],
  sandbox: ['configuration'],
  share: ['editor'],
  'space-time': ['partition'],
  upcoming: ['configuration'],
  video: ['compare', 'playlists', 'present', 'try-it'],
  why: ['lesson', 'partition'],
};

/** The worker's folders. Each may import only those before it, and none the files above them, so they form no circle. */
const WORKER_FOLDERS = [
  'protocol',
  'messages',
  'validation',
  'tasks',
  'tabs',
  'storage',
  'vary',
  'scenarios',
  'frames',
  'debrief',
  'runs',
  'try-it',
  'what-if',
  'home',
  'library',
  'lessons',
  'links',
  'compare',
  'drills',
];

// path: who; except: part of it that has another row; self: what counts as its own, if not `path`;
// may: what it may import; types: what it may import with `import type` only; node: Node's modules too.
const TABLE = [
  { name: 'core', path: src('core'), may: [] },
  { name: 'i18n', path: src('i18n'), may: [], types: [src('core')] },
  { name: 'rpc', path: src('rpc'), may: [] },
  { name: 'input', path: src('input'), may: BASE },
  { name: 'engine', path: src('engine'), may: [src('core', 'i18n')] },
  {
    name: 'model',
    path: '^src/models/([^/]+)/',
    self: '^src/models/$1/',
    may: [...BASE, src('engine', 'models/common'), MODEL_TABLE],
  },
  { name: 'model-table', path: '^src/models/[^/]+$', may: [...BASE, src('engine', 'models')] },
  { name: 'lessons', path: src('lessons'), may: [...BASE, src('models')] },
  {
    name: 'content',
    path: src('content'),
    may: [src('core', 'i18n', 'models', 'lessons'), DRILLS_FRONT],
  },
  {
    name: 'drills',
    path: src('drills'),
    may: [...BASE, src('models/kafka', 'evidence/log-lines'), npm('re2js')],
  },
  {
    name: 'files',
    path: src('files'),
    may: [
      ...BASE,
      src('models', 'lessons', 'evidence'),
      DRILLS_FRONT,
      D3,
      npm('(jsonc-parser|image-dimensions)'),
    ],
  },
  {
    name: 'check',
    path: src('check'),
    may: [...BASE, src('engine', 'models'), npm('(yaml|jsonc-parser|dot-properties)')],
  },
  {
    name: 'evidence',
    path: src('evidence'),
    except: src('evidence/reproduce', 'evidence/log-lines'),
    may: [...BASE, SETTINGS_READER, D3, npm('fflate')],
  },
  {
    name: 'evidence-and-kafka',
    path: src('evidence/reproduce', 'evidence/log-lines'),
    may: [...BASE, src('evidence', 'engine', 'models/kafka')],
  },
  {
    name: 'worker',
    path: src('worker'),
    may: [
      ...BASE,
      src('rpc', 'engine', 'lessons', 'content', 'files', 'check', 'drills'),
      src('evidence/reproduce', 'models/common'),
      '^src/models/(index|load|config-forms|command-schema)[.]ts$',
      npm('idb-keyval'),
    ],
  },
  {
    name: 'cli',
    path: src('cli'),
    may: [
      ...BASE,
      src('engine', 'models', 'lessons', 'content', 'files', 'evidence', 'check', 'worker'),
      src('rpc', 'simulate', 'drills'),
    ],
    node: true,
  },
  {
    name: 'simulate',
    path: src('simulate'),
    may: [...BASE, src('engine', 'models', 'files', 'worker')],
  },
  {
    name: 'bench',
    path: src('bench'),
    may: [
      src('core', 'engine', 'models', 'evidence', 'check', 'worker', 'content', 'drills', 'files'),
    ],
  },
  { name: 'offline', path: src('offline'), may: [] },
  {
    name: 'ui',
    path: src('app/ui'),
    may: [...BASE, ...SVELTE, VIRTUAL],
    types: [PROTOCOL, '^src/evidence/known-messages/answer[.]ts$'],
  },
  { name: 'run', path: src('app/run'), may: [...PAGE, src('app/ui'), PROTOCOL, VIRTUAL] },
  {
    name: 'drawing',
    path: src('app/drawing'),
    except: '^src/app/drawing/[^/]+/layout/',
    may: [...PAGE, src('app/ui', 'app/run')],
    types: [PROTOCOL],
  },
  { name: 'drawing-layout', path: '^src/app/drawing/[^/]+/layout/', may: PURE, types: PURE_TYPES },
  {
    name: 'feature',
    path: src('app/features'),
    except: '^src/app/features/([^/]+/layout|video/encoder)/',
    may: [
      ...PAGE,
      src('content', 'app/ui', 'app/run'),
      DRAWING,
      CHECK_FRONT,
      VIRTUAL,
      npm('(fflate|uqr)'),
    ],
    types: [PROTOCOL],
  },
  {
    name: 'feature-layout',
    path: '^src/app/features/[^/]+/layout/',
    may: [...PURE, PURE_DRAWING],
    types: [...PURE_TYPES, '/encoder/protocol[.]ts$'],
  },
  {
    name: 'video-encoder',
    path: src('app/features/video/encoder'),
    may: [src('rpc'), npm('mediabunny'), npm('gifenc')],
  },
  {
    name: 'shell',
    path: src('app/shell'),
    may: [...PAGE, src('content', 'app/(ui|run|features)'), DRAWING],
    types: [PROTOCOL],
  },
  {
    name: 'site',
    path: src('site'),
    may: [...PAGE, src('content', 'worker', 'app/(ui|run|features|shell)'), DRAWING],
    node: true,
  },
  { name: 'main', path: '^src/main[.]ts$', may: [src('app', 'i18n'), ...SVELTE] },
];

const folderRules = TABLE.flatMap(({ name, path, except, self, may, types = [], node }) => {
  const from = { path, pathNot: any([TEST, ...(except ? [except] : [])]) };
  const allowed = { pathNot: any([self ?? path, ...may, ...types]) };
  const typesOnly = { path: any(types), dependencyTypesNot: ['type-only'] };
  return [
    {
      name: `${name}-imports`,
      severity: 'error',
      from,
      to: node ? { ...allowed, dependencyTypesNot: ['core'] } : allowed,
    },
    ...(types.length === 0
      ? []
      : [{ name: `${name}-types-only`, severity: 'error', from, to: typesOnly }]),
  ];
});

const inWorker = (folders) => src(`worker/(${any(folders)})`);
const workerRules = [
  ...WORKER_FOLDERS.map((folder, index) => ({
    name: `worker-${folder}-imports-earlier-folders`,
    severity: 'error',
    from: { path: inWorker([folder]), pathNot: TEST },
    to: { path: src('worker'), pathNot: inWorker(WORKER_FOLDERS.slice(0, index + 1)) },
  })),
  {
    name: 'known-worker-folders-only',
    comment: 'A new folder of the worker needs a place in WORKER_FOLDERS.',
    severity: 'error',
    from: { path: '^src/worker/[^/]+/', pathNot: any([TEST, inWorker(WORKER_FOLDERS)]) },
    to: {},
  },
  {
    name: 'protocol-imports-types-only',
    severity: 'error',
    from: { path: PROTOCOL },
    to: { dependencyTypesNot: ['type-only'] },
  },
];

const featureRules = [
  {
    name: 'features-stay-apart',
    comment:
      'Move what both need to app/ui, app/run or app/drawing, or list the edge in FEATURE_EDGES.',
    severity: 'error',
    from: {
      path: '^src/app/features/([^/]+)/',
      pathNot: any([TEST, src(`app/features/(${any(Object.keys(FEATURE_EDGES))})`)]),
    },
    to: { path: src('app/features'), pathNot: '^src/app/features/$1/' },
  },
  ...Object.entries(FEATURE_EDGES).map(([feature, others]) => ({
    name: `${feature}-imports-listed-features`,
    severity: 'error',
    from: { path: src(`app/features/${feature}`), pathNot: TEST },
    to: { path: src('app/features'), pathNot: src(`app/features/(${any([feature, ...others])})`) },
  })),
];

/** Throws if the listed edges lead from a feature back to itself. */
function assertNoCircle(feature, path = []) {
  if (path.includes(feature))
    throw new Error(`Features form a circle: ${[...path, feature].join(', ')}`);
  for (const next of FEATURE_EDGES[feature] ?? []) assertNoCircle(next, [...path, feature]);
}
for (const feature of Object.keys(FEATURE_EDGES)) assertNoCircle(feature);

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: [
    {
      name: 'no-cycles',
      comment: 'Type imports count too: move a type that both sides need to a file of its own.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'resolvable',
      severity: 'error',
      from: {},
      // Vite's virtual and ?raw imports are not files.
      to: { couldNotResolve: true, pathNot: '^virtual:|[?]' },
    },
    {
      name: 'rules-stay-in-the-worker',
      comment: 'What the page loads of a model must not bring its rules along.',
      severity: 'error',
      from: {
        path: any([
          ...MODEL_FRONT,
          src('lessons', 'content', 'files'),
          '^src/models/[^/]+/(definition|commands|config-|defaults|metrics)',
        ]),
        pathNot: TEST,
      },
      to: { path: MODEL_RULES },
    },
    {
      name: 'reproduction-stays-in-its-worker',
      severity: 'error',
      from: { path: src('app'), pathNot: TEST },
      to: { path: '^src/evidence/reproduce/(?!(goal|reproduction|sample)[.]ts$)' },
    },
    {
      name: 'sample-needs-no-model',
      comment: 'The page calls it directly.',
      severity: 'error',
      from: { path: '^src/evidence/reproduce/sample(-choice)?[.]ts$' },
      to: {
        path: src('models', 'engine', 'evidence/reproduce', 'evidence/log-lines'),
        pathNot: '/sample-choice[.]ts$',
        dependencyTypesNot: ['type-only'],
      },
    },
    {
      name: 'oracles-stay-out-of-the-page',
      severity: 'error',
      from: { path: '^src/', pathNot: any([TEST, src('cli'), '/oracle/']) },
      to: { path: '^src/models/[^/]+/oracle/' },
    },
    {
      name: 'nothing-imports-tests',
      severity: 'error',
      from: { path: '^src/', pathNot: any([TEST, '^src/cli/walks[.]ts$', CLUSTER_INPUTS]) },
      to: { path: TEST },
    },
    {
      name: 'bench-imports-only-generators',
      comment: 'The benchmark writes its clusters with the generators that the tests use.',
      severity: 'error',
      from: { path: CLUSTER_INPUTS },
      to: { path: TEST, pathNot: '^src/evidence/testing/(cluster|incident)-text[.]ts$' },
    },
    {
      name: 'known-folders-only',
      comment: 'A new folder under src needs a row in the table above.',
      severity: 'error',
      from: { path: '^src/', pathNot: any([TEST, ...TABLE.map(({ path }) => path)]) },
      to: {},
    },
    {
      name: 'drawing-has-one-interface',
      comment: 'Import from app/drawing/index.ts, layout.ts or parts.ts.',
      severity: 'error',
      from: { path: '^src/', pathNot: any([TEST, src('app/drawing')]) },
      to: { path: src('app/drawing'), pathNot: DRAWING },
    },
    {
      name: 'drawing-knows-no-feature',
      severity: 'error',
      from: { path: src('app/drawing') },
      to: { path: src('app/features', 'app/shell') },
    },
    ...folderRules,
    ...workerRules,
    ...featureRules,
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsConfig: { fileName: 'tsconfig.json' },
    // Sees `import type`, which is gone after compiling.
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['svelte', 'browser', 'import', 'types', 'default'],
      extensions: ['.ts', '.svelte.ts', '.svelte', '.js', '.json'],
    },
  },
};
