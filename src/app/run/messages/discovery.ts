import { messages } from '#i18n/messages';

/** What a Try it says until its rule is found. */
export const discovery = messages('discovery', {
  drag: 'Drag the slider. Can you get a different outcome?',
  useSwitch: 'Another outcome is left to find. Try the switch below the slider.',
});
