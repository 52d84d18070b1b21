import { FAMILY_OF_FORM } from '#tools/logs/evidence';
import { meanings, page } from './markdown';
import { declaration, membersOf, variantsOf } from './source';

const EVIDENCE = 'src/tools/logs/evidence.ts';

export function logFormsPage(): string {
  const forms = membersOf(declaration(EVIDENCE, 'FAMILY_OF_FORM'));
  return page('Log forms', [
    'These are the lines that [the log reader](../logs.md) recognizes, by their source, and what each one proves.',
    ...variantsOf(declaration(EVIDENCE, 'SourceFamily')).flatMap(({ name: family, comment }) => [
      `## ${comment || family}`,
      meanings(
        'Form',
        forms.filter(({ name }) => `'${String(Reflect.get(FAMILY_OF_FORM, name))}'` === family),
      ),
    ]),
  ]);
}
