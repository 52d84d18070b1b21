<script lang="ts">
  import { getRunContext } from '../../run/context';
  import { playlistToShow } from '#present/playlists/find-playlist';
  import Handout from './Handout.svelte';
  import PlaylistHandout from './PlaylistHandout.svelte';

  /** `id` names a playlist as its own URL does. Without one, this is the handout of the open run. */
  const { id }: { id: string | null } = $props();
  const { session } = getRunContext();
  const hasCatalogue = $derived(session.catalogue !== null);
  const language = $derived(session.run?.language);
</script>

<!-- A handout loads its figures once, so another run, playlist or language needs a new one. -->
{#if id === null}
  {#key session.run}
    {#if session.run !== null}<Handout run={session.run} />{/if}
  {/key}
{:else if hasCatalogue}
  {#key `${id} ${language}`}
    {#await playlistToShow(session, id) then found}
      {#if typeof found === 'string'}
        <p role="alert">{found}</p>
      {:else}
        <PlaylistHandout playlist={found} />
      {/if}
    {/await}
  {/key}
{/if}
