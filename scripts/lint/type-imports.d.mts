import type { Rule } from 'eslint';

export const typeImports: Rule.RuleModule;
