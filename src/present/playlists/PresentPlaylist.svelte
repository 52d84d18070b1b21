<script lang="ts">
  import t from '#texts/playlist';
  import type { Playlist, TalkStart } from '#lessons/playlist';
  import type { Catalogue } from '#worker/protocol/index';
  import { getUiContext } from '#app/ui/context';
  import { playlistProblem } from './labels';

  /** Presents a playlist from its start, or exports it. `id` names the playlist in URLs. */
  interface Props {
    readonly onpresent: (from: TalkStart) => void;
    readonly catalogue: Catalogue;
    readonly playlist: Playlist;
    readonly id: string;
  }
  const { onpresent, catalogue, playlist, id }: Props = $props();
  const { dialogs } = getUiContext();
  const problem = $derived(playlistProblem(catalogue, playlist));
</script>

<button
  type="button"
  class="primary"
  disabled={problem !== null}
  onclick={() => {
    onpresent({ talkId: id, item: 0 });
  }}
>
  {t().present}
</button>
{#if problem === null}
  <button
    type="button"
    onclick={() => {
      dialogs.open({ kind: 'export', talkId: id });
    }}
  >
    {t().export}
  </button>
{:else}
  <span class="fine">{problem}</span>
{/if}
