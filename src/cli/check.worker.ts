import { parentPort } from 'node:worker_threads';
import { serve } from '../rpc/serve';
import { checkHandlers } from '../worker/check-handlers';
import type { CheckCalls } from '../worker/protocol/check';

if (parentPort !== null) serve<CheckCalls>(parentPort, checkHandlers);
