import { mount } from 'svelte';
import { disableStorage } from '../../ui/local-storage';
import { pageLanguage } from '../../ui/language.svelte';
import { parseEmbedUrl } from '../../features/embed/url';
import Embed from './Embed.svelte';

/** Shows the scenario that the address names inside another page; stores nothing unless the address says so. */
export async function start(target: HTMLElement): Promise<void> {
  const { search, hash } = location;
  // Before anything is read: not even the language that was chosen on the page itself counts here.
  if (!parseEmbedUrl(search, hash).stores) disableStorage();
  await pageLanguage.start();
  mount(Embed, { target, props: { given: parseEmbedUrl(search, hash) } });
}
