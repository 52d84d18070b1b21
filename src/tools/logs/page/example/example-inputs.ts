/** Names the files of an example as they were recorded: `broker-1.server.txt` stands for `broker-1/server.log`. */
export function inputsOf(
  files: Readonly<Record<string, string>>,
): { name: string; text: string }[] {
  return Object.entries(files).map(([path, text]) => ({
    name: path.replace(/^.*\//, '').replace(/\.([\w-]+)\.txt$/, '/$1.log'),
    text,
  }));
}
