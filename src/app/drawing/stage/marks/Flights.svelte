<svelte:options namespace="svg" />

<script lang="ts">
  import { reusedKeys } from '../../../ui/layout/reused-keys';
  import type { Picture } from '../layout/picture';
  import t from '#texts/descriptions';
  import Fetch from './Fetch.svelte';
  import { markHasFocus } from './focus';
  import Request from './Request.svelte';

  /** Draws all fetches and requests. Together they are one tab stop, and the arrow keys move among them. */
  const { fetches, requests }: Pick<Picture, 'fetches' | 'requests'> = $props();

  const [fetchKeysOf, requestKeysOf] = [reusedKeys(markHasFocus), reusedKeys(markHasFocus)];
  const fetchKeys = $derived(fetchKeysOf(fetches.map(({ key }) => key)));
  const requestKeys = $derived(requestKeysOf(requests.map(({ key }) => key)));
  const first = $derived(
    [...fetches, ...requests].find(({ selection, counted }) => selection !== null && counted < 1)
      ?.key,
  );
</script>

<g role="group" aria-label={t().messagesInFlight} data-walk data-in-flight>
  {#each fetches as fetch, place (fetchKeys[place])}
    {#if fetch.counted < 1}<Fetch {fetch} tabindex={fetch.key === first ? 0 : -1} />{/if}
  {/each}
  {#each requests as request, place (requestKeys[place])}
    {#if request.counted < 1}<Request {request} tabindex={request.key === first ? 0 : -1} />{/if}
  {/each}
</g>
