// Formats the results as Markdown for docs/performance.md.

/** With fewer samples, the 95th percentile would only be the maximum. */
const P95_SAMPLES_MIN = 40;

/** Shows how the median of each other build differs from that of the first. */
export function comparisonReport(figures, builds) {
  const compare = (title, field, rows) =>
    table(
      [title, ...builds.map(({ name }) => name)],
      rows.map(({ name, samples }) => {
        const [own, ...others] = samples.map((list) => median(list.map((sample) => sample[field])));
        const changes = others.map((other) => percent(other / own - 1));
        return [name, `${number(own)} ms`, ...changes];
      }),
    );
  const discrete = figures.filter(({ continuous }) => !continuous);
  return [
    compare('Main-thread CPU time, median', 'cpu', figures),
    compare('Elapsed time until painted, median', 'elapsed', discrete),
  ].join('\n\n');
}

export function liveReport({ growth, lengths, bytesPerEvent, eventsPerHour, hourBytes }) {
  const hour = `An hour at 1× makes about ${number(eventsPerHour)} events of ${number(bytesPerEvent)} bytes each, and needs about ${number(hourBytes / 1e6)} MB.`;
  return `${growthTable(growth, lengths)}\n\n${hour}`;
}

/** Divides each figure by the baseline samples that were interleaved with it: median by median, p95 by p95. */
export function ratioTable(title, field, figures) {
  const rows = figures.map(({ name, baseline, samples: [samples] }) => {
    const [own, base] = [samples, baseline].map((list) => list.map((sample) => sample[field]));
    const cell = (fraction) => {
      const ms = quantile(own, fraction);
      return `${number(ms / quantile(base, fraction))}× (${number(ms)} ms)`;
    };
    return [name, cell(0.5), own.length < P95_SAMPLES_MIN ? 'n/a' : cell(0.95)];
  });
  const all = figures.flatMap(({ baseline }) => baseline.map((sample) => sample[field]));
  const baselineCells = [0.5, 0.95].map((fraction) => `1× (${number(quantile(all, fraction))} ms)`);
  return table(
    [title, 'Median', 'p95'],
    [['Baseline: 100 plain SVG texts', ...baselineCells], ...rows],
  );
}

function growthTable(rows, lengths) {
  return table(
    ['Growth (median)', ...lengths.map((length) => `${number(length)} events`), 'Factor'],
    rows.map(({ name, unit, values }) => {
      const [short, long] = values.map(median);
      return [
        name,
        `${number(short)} ${unit}`,
        `${number(long)} ${unit}`,
        `${number(long / short)}×`,
      ];
    }),
  );
}

/** Pads the columns as Prettier does, so that a pasted table passes the format check. */
export function table(head, rows) {
  const widths = head.map((_, column) =>
    Math.max(3, ...[head, ...rows].map((row) => row[column].length)),
  );
  const line = (cells) => `| ${cells.map((cell, at) => cell.padEnd(widths[at])).join(' | ')} |`;
  return [head, widths.map((width) => '-'.repeat(width)), ...rows].map(line).join('\n');
}

function number(value) {
  const digits = value < 1 ? 2 : Number(value < 100);
  return value.toLocaleString('en', {
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  });
}

function percent(fraction) {
  return fraction.toLocaleString('en', { style: 'percent', signDisplay: 'exceptZero' });
}

function median(values) {
  return quantile(values, 0.5);
}

/** Returns the value below which `fraction` of the values lie. */
function quantile(values, fraction) {
  return values.toSorted((one, other) => one - other)[Math.floor(values.length * fraction)];
}
