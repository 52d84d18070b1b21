import { mount } from 'svelte';
import { disableStorage } from '../../ui/local-storage';
import { pageLanguage } from '../../ui/language.svelte';
import { parseEmbedUrl } from '../../features/embed/url';
import Embed from './Embed.svelte';

/** Mounts the embed. It stores nothing unless its URL allows that. */
export async function start(target: HTMLElement): Promise<void> {
  const { search, hash } = location;
  // This comes first, because even the language saved by the full application must not apply.
  if (!parseEmbedUrl(search, hash).stores) disableStorage();
  await pageLanguage.start();
  mount(Embed, { target, props: { given: parseEmbedUrl(search, hash) } });
}
