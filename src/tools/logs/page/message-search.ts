import type { ToolSearch } from '#app/run/page-tool';
import { allAnswers } from '../known-messages/answer';
import { messagePath } from '../known-messages/path';
import logsTool from '#texts/logs-tool';
import FoundMessage from './FoundMessage.svelte';
import { knownMessageFor } from './known-message';
import t from '#texts/message-search';

export const messageSearch: ToolSearch = {
  hasAnswer: (query) => knownMessageFor(query) !== null,
  Answer: FoundMessage,
  pages: () =>
    allAnswers().map(({ name, title, meaning, check }) => ({
      href: `./${messagePath(name)}`,
      label: t().messageLabel,
      title,
      summary: meaning,
      advice: check,
    })),
  index: () => ({ href: `./${messagePath(null)}`, title: logsTool().messagesTitle }),
};
