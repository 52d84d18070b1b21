import * as v from 'valibot';
import t from '#texts/drill-terminal';
import { fileCalled, TerminalError, type Host } from './program';

/** The content of a tool's JSON file. The error for any other text shows the example. */
export function jsonFile<Content>(
  host: Host,
  name: string,
  schema: v.GenericSchema<unknown, Content>,
  example: string,
): Content {
  const result = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), fileCalled(name, host));
  if (!result.success) throw new TerminalError(t().malformedFile(name, example));
  return result.output;
}
