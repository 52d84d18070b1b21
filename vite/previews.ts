import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { initWasm, Resvg } from '@resvg/resvg-wasm';

const require = createRequire(import.meta.url);
const OWN_FONTS = new URL('../src/app/shell/fonts/', import.meta.url);

let initialized: Promise<void> | undefined;

/** Returns a function that paints an SVG picture of the site as a PNG file, in the light theme. */
export async function previewPainter(stylesheet: string): Promise<(svg: string) => Uint8Array> {
  const read = (file: string): Buffer => readFileSync(require.resolve(file));
  await (initialized ??= initWasm(read('@resvg/resvg-wasm/index_bg.wasm')));
  const fontBuffers = [
    // resvg takes no weight from a variable font, so the page's own fonts only supply the symbols.
    ...[400, 700].map((weight) =>
      read(`@fontsource/inter/files/inter-latin-${weight}-normal.woff2`),
    ),
    ...['inter', 'dejavu-symbols'].map((name) => readFileSync(new URL(`${name}.woff2`, OWN_FONTS))),
  ];
  const values = lightValues(stylesheet);
  return (svg) => {
    const styled = svg.replace('>', () => `><style>${rulesFor(svg, stylesheet)}</style>`);
    const painter = new Resvg(withoutVariables(styled, values), {
      font: { fontBuffers, monospaceFamily: 'Inter' },
    });
    const image = painter.render();
    const png = image.asPng();
    image.free();
    painter.free();
    return png;
  };
}

/** The first value of each custom property, because the light theme comes first in the stylesheet. */
function lightValues(stylesheet: string): ReadonlyMap<string, string> {
  const declarations = [...stylesheet.matchAll(/[{;]\s*(--[\w-]+):([^;}]+)/g)].reverse();
  return new Map(declarations.map(([, name = '', value = '']) => [name, value.trim()]));
}

/** The rules of the picture's components, without at-rules and pseudo-classes: a still needs none, and resvg reads none. */
function rulesFor(svg: string, stylesheet: string): string {
  return stylesheet
    .replace(/@[^{]*\{(?:[^{}]|\{[^{}]*\})*\}/g, '')
    .replace(/:where\((\.[\w-]+)\)/g, '$1')
    .split(/(?<=\})/)
    .filter((rule) => /^[^:&<{]*\{[^{&<]*\}$/.test(rule))
    .filter((rule) => rule.startsWith('svg') || svg.includes(/svelte-\w+/.exec(rule)?.[0] ?? rule))
    .join('');
}

/** Throws for a custom property that the theme lacks, which resvg would paint black. */
function withoutVariables(text: string, values: ReadonlyMap<string, string>): string {
  const innermost = /var\((--[\w-]+)(?:,\s*([^()]*))?\)/g;
  const replaced = text.replace(innermost, (_, name: string, fallback: string | undefined) => {
    const value = values.get(name) ?? fallback;
    if (value === undefined) throw new Error(`A preview uses ${name}, which is not in theme.css.`);
    return value;
  });
  return replaced === text ? text : withoutVariables(replaced, values);
}
