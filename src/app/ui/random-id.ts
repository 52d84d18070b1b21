/** Eight random hexadecimal digits. `crypto.randomUUID` does not exist on plain HTTP. */
export function randomId(): string {
  const [value = 0] = crypto.getRandomValues(new Uint32Array(1));
  return value.toString(16).padStart(8, '0');
}
