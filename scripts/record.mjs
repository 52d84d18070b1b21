// npm run record -- --help: the same as `isrscope record`.
import { runInCheckout } from './package/checkout.mjs';

await runInCheckout(['record', ...process.argv.slice(2)]);
