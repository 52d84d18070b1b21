// npm runs this before it packs the project, which includes installing it from a git URL. It also runs it after an
// install in a checkout, where nothing needs to be built.
import { realpathSync } from 'node:fs';

const { npm_command: command, npm_config_local_prefix: project } = process.env;
const isThisProject =
  project !== undefined && realpathSync(project) === realpathSync(new URL('..', import.meta.url));

if (!isThisProject || ['pack', 'publish', 'link', 'run', 'run-script'].includes(command)) {
  await (await import('./package/build.mjs')).buildPackage();
}
