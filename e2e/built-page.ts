/** The folder of the page under test. `npm test` names one without articles, unless `dist` is up to date. */
export const BUILT_PAGE = process.env['BUILT_PAGE'] ?? 'dist';
