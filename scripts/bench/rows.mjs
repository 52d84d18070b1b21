// How figures are printed.

/** The value below which `part` (0 to below 1) of the values lie. */
function quantile(values, part) {
  return values.toSorted((one, other) => one - other)[Math.floor(values.length * part)];
}

/** Prints a figure; with `operator` (`<=` or `>=`) and `target` also whether it is met. */
export function row(name, value, operator, target) {
  const digits = value < 100 ? 2 : 0;
  const shown = value.toLocaleString('en', { maximumFractionDigits: digits });
  if (operator === undefined) {
    console.log(`${name.padEnd(64)} ${shown.padStart(10)}`);
    return;
  }
  const holds = operator === '>=' ? value >= target : value <= target;
  const wanted = `${operator} ${target.toLocaleString('en')}`;
  console.log(`${name.padEnd(64)} ${shown.padStart(10)}   ${wanted} ${holds ? 'met' : 'MISSED'}`);
}

/** Prints median and p95 of times in ms; `most` is the target of p95. */
export function timeRows(name, times, most) {
  row(`${name}, median ms`, quantile(times, 0.5));
  row(`${name}, p95 ms`, quantile(times, 0.95), most && '<=', most);
}
