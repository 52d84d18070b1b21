/** Finds declarations of the names that the table in CONTRIBUTING.md has retired. */
import ts from 'typescript';

interface Declaration {
  readonly path: string;
  readonly name: string;
  /** A `key` is in an object literal or a destructuring pattern, so a type or a stored format has chosen its name. */
  readonly kind: 'type' | 'field' | 'key' | 'value';
}

interface RetiredName {
  readonly matches: (declaration: Declaration) => boolean;
  readonly advice: string;
}

/** Types that describe a talk's items, embed messages or the data of an earlier release. */
const PUBLIC_FORMATS =
  /^(src\/(lessons\/playlist|present\/lookahead|app\/features\/embed\/host-message)|compatibility\/release)\.ts$/;
/** The package itself, its released output, and the check, which reads the settings of Kafka's client libraries. */
const ABOUT_LIBRARIES = /^(src\/(simulate|tools\/check)|scripts\/package|compatibility)\//;

const RETIRED: readonly RetiredName[] = [
  {
    matches: ({ name, kind }) => kind === 'type' && name === 'StepNumber',
    advice: 'a command has a CommandNumber',
  },
  {
    // The Kafka model and the tools do describe Kafka's topics.
    matches: ({ path, name, kind }) =>
      kind === 'type' && name === 'Topic' && !/^src\/(models\/kafka|tools)\//.test(path),
    advice: 'what a picture emphasises is a Highlight',
  },
  {
    matches: ({ name, kind }) => kind === 'type' && name === 'View',
    advice: 'use ClusterView or FrameView',
  },
  {
    matches: ({ path, name, kind }) => {
      // "To beat" is the verb, as in `toBeatMs`.
      if (!/\bbeats?\b/.test(wordsOf(name).replaceAll('to beat', ''))) return false;
      const isKept = kind === 'key' || (kind === 'field' && PUBLIC_FORMATS.test(path));
      return name !== 'EmbedBeat' && !(isKept && /^beats?$/.test(name));
    },
    advice: 'a caption is a step',
  },
  {
    // The key is the id of the page at `#/library`.
    matches: ({ path, name, kind }) =>
      /\blibrary\b/.test(wordsOf(name)) &&
      !ABOUT_LIBRARIES.test(path) &&
      !(kind === 'key' && name === 'library'),
    advice: 'the library is the npm package, and the page is Learn',
  },
];

/** One sentence for each retired name that a file declares. Of a component, only the scripts are read. */
export function retiredNames(path: string, text: string): readonly string[] {
  const code = path.endsWith('.svelte')
    ? [...text.matchAll(/<script.*>([^]*?)<\/script>/g)].map(([, script]) => script).join('\n')
    : text;
  const problems: string[] = [];
  const visit = (node: ts.Node): void => {
    const kind = kindOf(node);
    const name = kind && ts.getNameOfDeclaration(node as ts.Declaration);
    if (name && ts.isMemberName(name)) {
      const retired = RETIRED.find(({ matches }) => matches({ path, name: name.text, kind }));
      if (retired) problems.push(`${path} declares ${name.text}, but ${retired.advice}.`);
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, code, ts.ScriptTarget.Latest, true));
  return problems;
}

function kindOf(node: ts.Node): Declaration['kind'] | null {
  if (ts.isTypeAliasDeclaration(node) || ts.isInterfaceDeclaration(node) || ts.isClassLike(node))
    return 'type';
  if (ts.isTypeElement(node) || ts.isClassElement(node)) return 'field';
  if (ts.isObjectLiteralElement(node)) return 'key';
  if (ts.isBindingElement(node))
    return ts.isObjectBindingPattern(node.parent) && !node.propertyName ? 'key' : 'value';
  return ts.isVariableDeclaration(node) || ts.isParameter(node) || ts.isFunctionDeclaration(node)
    ? 'value'
    : null;
}

/** `withBeat` and `WITH_BEAT` are both "with beat". */
function wordsOf(name: string): string {
  return name.replaceAll(/_|(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
}
