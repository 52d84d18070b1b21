import { parseTree, type Node as JsonNode, type ParseError } from 'jsonc-parser';
import { isAlias, isMap, isNode, isScalar, isSeq, parseDocument } from 'yaml';

/** A YAML or JSON value. Aliases share their anchor's tree, so a walk over it needs a bound. */
export interface Tree {
  readonly offset: number;
  readonly value: string | null | Tree[] | Map<string, Tree>;
}

const MERGED_KEYS_MAX = 100_000;

/** Null if the text is not one valid document. */
export function jsonTree(text: string): Tree | null {
  const convert = ({ type, offset, value, children = [] }: JsonNode): Tree => {
    if (type === 'array') return { offset, value: children.map(convert) };
    if (type !== 'object') return { offset, value: String(value) };
    const pairs = children.flatMap(({ children: [key, child] = [] }) =>
      key && child ? [[String(key.value), convert(child)] as const] : [],
    );
    return { offset, value: new Map(pairs) };
  };
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { allowTrailingComma: true });
  return root === undefined || errors.length > 0 ? null : convert(root);
}

/** Null if the text is not one valid document, or is a log or a template that only happens to parse. */
export function yamlTree(text: string): Tree | null {
  // The failsafe schema keeps `3.10` a string. The library's test for unique keys takes quadratic time.
  const { errors, contents } = parseDocument(text, {
    schema: 'failsafe',
    uniqueKeys: false,
    prettyErrors: false,
  });
  if (errors.length > 0 || !(isMap(contents) || isSeq(contents))) return null;
  const anchors = new Map<string, Tree>();
  const seen = { mergedKeys: 0, isDocument: true };

  function convert(node: unknown): Tree {
    if (!isNode(node)) return { offset: 0, value: null };
    const offset = node.range?.[0] ?? 0;
    if (isAlias(node)) return anchors.get(node.source) ?? { offset, value: null };
    const tree = { offset, value: valueOf(node) };
    if (node.anchor !== undefined) anchors.set(node.anchor, tree);
    return tree;
  }

  function valueOf(node: unknown): Tree['value'] {
    if (isSeq(node)) return node.items.map(convert);
    if (isScalar(node))
      return node.tag === '!Ref' ? `\${${String(node.value)}}` : String(node.value);
    if (!isMap(node)) return null;
    const own = new Map<string, Tree>();
    const bases: Tree[] = [];
    for (const pair of node.items) {
      // `{{ variable }}` parses as a map whose key is a map.
      if (!isScalar(pair.key)) return text.slice(node.range?.[0], node.range?.[1]);
      const key = String(pair.key.value);
      const child = convert(pair.value);
      if (node === contents && (/[\s=]|^(?:Topic|Feature)$/.test(key) || own.has(key)))
        seen.isDocument = false;
      if (key === '<<') bases.push(...(Array.isArray(child.value) ? child.value : [child]));
      else own.set(key, child);
    }
    for (const base of bases) {
      if (base.value instanceof Map && (seen.mergedKeys += base.value.size) < MERGED_KEYS_MAX) {
        for (const [key, child] of base.value) if (!own.has(key)) own.set(key, child);
      } else own.set('extends', { offset: base.offset, value: null });
    }
    // In Compose, an extension counts only where a service refers to it.
    if (own.has('services'))
      for (const key of own.keys()) if (key.startsWith('x-')) own.delete(key);
    return own;
  }

  const tree = convert(contents);
  return seen.isDocument ? tree : null;
}
