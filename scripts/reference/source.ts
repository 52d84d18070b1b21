/**
 * Reads definitions and their comments from source files. The reference takes its descriptions from those comments, so
 * each is written once, beside what it describes, and adds nothing to the page's bundle.
 */
import { readFileSync } from 'node:fs';
import ts from 'typescript';

/** A declaration, a property, a method, an item of a list or a member of a union type. */
export interface Definition {
  readonly name: string;
  /** The comment directly above it, as one line. Empty if there is none. */
  readonly comment: string;
  readonly node: ts.Node;
}

const files = new Map<string, ts.SourceFile>();

/** Parses a file. `path` is relative to the repository, which is the working directory. */
export function sourceOf(path: string): ts.SourceFile {
  const source =
    files.get(path) ??
    ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest, true);
  files.set(path, source);
  return source;
}

/** The constants, types, classes and functions at the top level of a file. */
export function declarationsIn(path: string): readonly Definition[] {
  return sourceOf(path).statements.flatMap((statement) => {
    const node = ts.isVariableStatement(statement)
      ? statement.declarationList.declarations[0]
      : statement;
    const name = node && ts.getNameOfDeclaration(node as ts.Declaration)?.getText();
    return node && name ? [{ name, comment: commentAbove(statement), node }] : [];
  });
}

export function declaration(path: string, name: string): Definition {
  return named(declarationsIn(path), name);
}

export function named(definitions: readonly Definition[], name: string): Definition {
  const found = definitions.find((definition) => definition.name === name);
  if (found === undefined) throw new Error(`The reference describes ${name}, which is not there.`);
  return found;
}

/** The outermost properties, methods and listed strings inside a definition. */
export function membersOf({ node }: Pick<Definition, 'node'>): readonly Definition[] {
  return outermost(node, isMember).map((member) => ({
    name: ts.isStringLiteral(member) ? member.text : nameOf(member),
    comment: commentAbove(member),
    node: member,
  }));
}

/** The members of the outermost union type inside a definition. Each one's name is its text. */
export function variantsOf({ node }: Definition): readonly Definition[] {
  return (outermost(node, ts.isUnionTypeNode)[0]?.types ?? []).map((variant) => ({
    name: plainType(variant),
    comment: commentAbove(variant),
    node: variant,
  }));
}

/** The comment of each item of the outermost list inside a definition. */
export function itemCommentsOf({ node }: Definition): readonly string[] {
  return (outermost(node, ts.isArrayLiteralExpression)[0]?.elements ?? []).map(commentAbove);
}

/** The nodes of a kind below `node`, without those inside each other. */
export function outermost<Found extends ts.Node>(
  node: ts.Node,
  matches: (node: ts.Node) => node is Found,
): readonly Found[] {
  const found: Found[] = [];
  node.forEachChild((child) => {
    found.push(...(matches(child) ? [child] : outermost(child, matches)));
  });
  return found;
}

/** The comment that ends on the line above a node, if the node begins its line. */
export function commentAbove(node: ts.Node): string {
  const before = node.getSourceFile().text.slice(0, node.getStart());
  const lines = before.split('\n').map((line) => line.trim());
  if (!['', '|'].includes(lines.pop() ?? '')) return '';
  return lines
    .slice(lines.findLastIndex((line) => !/^(\/\/|\/?\*)/.test(line)) + 1)
    .map((line) => line.replace(/\*\/$/, '').replace(/^(\/\/|\/?\*+)/, ''))
    .join(' ')
    .replace(/\{@link (\S+)\}/g, '`$1`')
    .replace(/\s+/g, ' ')
    .trim();
}

/** A type as it is written, on one line and without comments and `readonly`. */
function plainType(node: ts.Node): string {
  return node
    .getText()
    .replace(/\/\*[^]*?\*\/|readonly /g, '')
    .replace(/\s+/g, ' ')
    .replace('; }', ' }');
}

type Member = ts.ObjectLiteralElement | ts.TypeElement | ts.ClassElement | ts.StringLiteral;

function isMember(node: ts.Node): node is Member {
  return (
    ts.isPropertyAssignment(node) ||
    ts.isShorthandPropertyAssignment(node) ||
    ts.isPropertySignature(node) ||
    ts.isMethodDeclaration(node) ||
    ts.isGetAccessor(node) ||
    (ts.isStringLiteral(node) && ts.isArrayLiteralExpression(node.parent))
  );
}

function nameOf({ name }: Exclude<Member, ts.StringLiteral>): string {
  return name?.getText().replaceAll("'", '') ?? '';
}
