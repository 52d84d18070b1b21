import type { ToolSearch } from '../../../app/run/page-tool';
import { messagePath } from '../known-messages/path';
import FoundMessage from './FoundMessage.svelte';
import { knownMessageFor } from './known-message';
import { messageSearch as t } from './messages/message-search';

export const messageSearch: ToolSearch = {
  hasAnswer: (query) => knownMessageFor(query) !== null,
  Answer: FoundMessage,
  index: () => ({ href: `./${messagePath(null)}`, title: t().allMessages }),
};
