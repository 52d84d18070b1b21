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
    // resvg takes no weight from a variable font. The page's own Inter comes last, for its arrows and ticks.
    ...[400, 700].map((weight) =>
      read(`@fontsource/inter/files/inter-latin-${weight}-normal.woff2`),
    ),
    ...['jetbrains-mono-regular', 'jetbrains-mono-bold', 'inter', 'dejavu-symbols'].map((name) =>
      readFileSync(new URL(`${name}.woff2`, OWN_FONTS)),
    ),
  ];
  const values = lightValues(stylesheet);
  const rules = plainRules(stylesheet);
  return (svg) => {
    const styled = svg.replace('>', () => `><style>${rules}</style>`);
    const painter = new Resvg(withoutVariables(styled, values), { font: { fontBuffers } });
    const image = painter.render();
    const png = image.asPng();
    image.free();
    painter.free();
    return png;
  };
}

/** The light theme comes first, so each custom property's first value is its own. */
function lightValues(stylesheet: string): ReadonlyMap<string, string> {
  const [theme = ''] = /[^{}]*--surface:[^}]*/.exec(stylesheet) ?? [];
  const declarations = [...theme.matchAll(/(--[\w-]+):([^;]+)/g)];
  return new Map(declarations.map(([, name = '', value = '']) => [name, value.trim()]));
}

/** The rules outside of at-rules and without states, which are all that a still needs and that resvg reads. */
function plainRules(stylesheet: string): string {
  return stylesheet
    .replace(/@[^{]*\{(?:[^{}]|\{[^{}]*\})*\}/g, '')
    .replace(/:where\((\.[\w-]+)\)/g, '$1')
    .split(/(?<=\})/)
    .filter((rule) => /^[^:&<{]*\{[^{&<]*\}$/.test(rule))
    .join('');
}

function withoutVariables(text: string, values: ReadonlyMap<string, string>): string {
  const innermost = /var\((--[\w-]+)(?:,\s*([^()]*))?\)/g;
  const replaced = text.replace(
    innermost,
    (_, name: string, fallback = 'inherit') => values.get(name) ?? (fallback as string),
  );
  return replaced === text ? text : withoutVariables(replaced, values);
}
