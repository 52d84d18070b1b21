// Reads `engines.node` of package.json. Set-up runs before any package is installed, so it cannot use semver.

/** Whether a version such as `22.11.0` is in a range of `^X.Y.0` and `>=X.Y.0` alternatives. */
export function satisfies(version, range) {
  const [major, minor] = version.split('.').map(Number);
  return alternatives(range).some(
    (lowest) =>
      (major === lowest.major && minor >= lowest.minor) || (lowest.isOpen && major > lowest.major),
  );
}

/** The range in words, for an error message. */
export function describeRange(range) {
  const parts = alternatives(range).map(({ major, minor, isOpen }) =>
    isOpen ? `${major}.${minor} and above` : `${major} (${major}.${minor} or later)`,
  );
  return parts.join(', or ');
}

function alternatives(range) {
  return range.split('||').map((text) => {
    const [, operator, major, minor] = /^\s*(\^|>=)(\d+)\.(\d+)\.0\s*$/.exec(text) ?? [];
    if (operator === undefined)
      throw new Error(`Write "${text}" in engines.node as ^X.Y.0 or >=X.Y.0.`);
    return { major: Number(major), minor: Number(minor), isOpen: operator === '>=' };
  });
}
