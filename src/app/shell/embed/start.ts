import { mount } from 'svelte';
import { disableStorage } from '../../ui/local-storage';
import { pageLanguage } from '../../ui/language.svelte';
import { parseEmbedUrl } from '../../features/embed/url';
import { readRoute } from '../../ui/routes/route';
import Embed from './Embed.svelte';

/** Mounts the embed. It stores nothing unless its URL allows that. */
export async function start(target: HTMLElement): Promise<void> {
  const { search, hash } = location;
  // This comes first, because even the language saved by the full application must not apply.
  if (!parseEmbedUrl(search, hash).stores) disableStorage();
  await pageLanguage.start();
  const given = parseEmbedUrl(search, hash);
  const { route } = readRoute(hash);
  if (route.kind === 'learn' && route.place.page === 'drills' && route.place.id !== null) {
    const { default: EmbeddedDrill } =
      await import('../../../tools/drills/page/EmbeddedDrill.svelte');
    mount(EmbeddedDrill, { target, props: { given, route: route.place } });
  } else mount(Embed, { target, props: { given } });
}
