import { messages } from '#i18n/messages';

/** What is wrong with a link, and what is open instead. */
export const linkErrors = messages('link-errors', {
  invalid: (cause: string) => `This link is not valid: ${cause}.`,
  invalidPosition: (position: string) =>
    `This link ends in “${position}”, which is not a position on this page.`,
  openedWithoutPosition: 'The page is open without it.',
  wrongModel: (modelId: string) => `This scenario does not use the model “${modelId}”.`,
  shownWithModel: (modelTitle: string) => `The scenario is shown with ${modelTitle}.`,
  openedAtStart: 'The start of this scenario is open instead.',
  openedInstead: (title: string) =>
    `“${title}” is open instead. You can choose another scenario on the Learn page.`,
  runIsElsewhere: 'This URL works only in the browser that made the run, until the run is deleted.',
  askForSharedLink: 'Ask the sender for a link from the Share button.',
});
