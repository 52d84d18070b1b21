// Files that are pasted one after another are told apart where the syntax changes, a YAML key is repeated at the top
// level, or a node's id is repeated. Other properties count as one file unless a line of --- separates them.

type Syntax = 'yaml' | 'properties' | 'imports' | 'code';

/** What an unindented line shows about its file. The first match counts, and Terraform counts as code. */
const SYNTAXES: readonly (readonly [Syntax, RegExp])[] = [
  ['imports', /^(?:package|import) [\w{(*"']|^from \S+ import |^using [\w.]+;/],
  ['code', /^(?:public|class|func|def|const|var|resource|module|variable) [\w{("]/],
  ['code', /^\w+ +:?= [^$]*["'([{]|^[a-z]+_\w+ += |^\w+ ?\{$/],
  ['properties', /^[%a-z][a-z\d-]*(?:\.[a-z\d-]+)+=[^(;]*$/],
  ['yaml', /^(?:apiVersion|kind|version): |^[a-z]+_\w+: .*[^,]$/],
  ['yaml', /^(?!(?:else|try|except|finally|default):)[a-z][\w.-]*:(?: &\S+)?$/],
];
/** The top level of a Kubernetes resource, as far as it can hold settings. */
const RESOURCE_KEY = /^(?:apiVersion|kind|metadata|spec|status|data|stringData|items|objects)$/;
const LINE_MAX = 300;

/** Follows one part's lines, to find where another file was pasted below it without a separator. */
export class Boundary {
  private syntax: Syntax | null = null;
  private readonly rootKeys = new Set<string>();
  private hasOtherKeys = false;
  /** In a block of code, an unindented line is a label or a part of a string. */
  private isInBlock = false;

  /** Whether the line cannot belong to the same file as those before it. */
  isCrossedBy(line: string): boolean {
    const next = this.syntaxOf(line);
    if (next === null || this.syntax === null) return false;
    if (next !== this.syntax) return !(this.syntax === 'imports' && next === 'code');
    return next === 'yaml' && this.beginsDocument(line);
  }

  add(line: string): void {
    const syntax = this.syntaxOf(line);
    this.syntax = syntax ?? this.syntax;
    if (syntax === 'yaml') {
      this.rootKeys.add(keyOf(line));
      this.hasOtherKeys ||= !RESOURCE_KEY.test(keyOf(line));
    }
    if (syntax === 'code') this.isInBlock = line.endsWith('{');
    else if (line.startsWith('}')) this.isInBlock = false;
  }

  /** A document has each key once, and a Kubernetes resource has only its own keys. */
  private beginsDocument(line: string): boolean {
    const key = keyOf(line);
    if (this.rootKeys.has(key)) return true;
    if (key === 'apiVersion') return this.hasOtherKeys;
    return this.rootKeys.has('apiVersion') && !RESOURCE_KEY.test(key);
  }

  private syntaxOf(line: string): Syntax | null {
    if (this.isInBlock || line.length > LINE_MAX) return null;
    return SYNTAXES.find(([, pattern]) => pattern.test(line))?.[0] ?? null;
  }
}

function keyOf(line: string): string {
  return line.slice(0, line.indexOf(':'));
}
