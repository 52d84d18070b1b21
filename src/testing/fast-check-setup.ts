// Runs before each of Vitest's files.
import * as fc from 'fast-check';
import { caseCount, SEED } from './random-cases';

fc.configureGlobal({ seed: SEED, numRuns: caseCount(100) });
