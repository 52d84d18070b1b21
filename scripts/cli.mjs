// npm run -s cli -- COMMAND: the command line in a checkout. See docs/reference/cli.md.
import { runInCheckout } from './package/checkout.mjs';

// npm starts a script in the project's root, but paths are relative to where the user typed the command.
if (process.env.npm_lifecycle_event === 'cli' && process.env.INIT_CWD) {
  process.chdir(process.env.INIT_CWD);
}
await runInCheckout(process.argv.slice(2));
