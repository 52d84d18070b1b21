<script lang="ts">
  import type { Catalogue } from '#worker/protocol/index';
  import type { TalkStart } from '#lessons/playlist';
  import { lengthText, playlistProblem } from './labels';
  import t from '#texts/playlist';
  import type { Talk } from './ready-made';

  interface Props {
    readonly talks: readonly Talk[];
    readonly catalogue: Catalogue;
    readonly onpresent: (from: TalkStart) => void;
  }
  const { talks, catalogue, onpresent }: Props = $props();
</script>

<section class="stack" aria-labelledby="talks-heading" data-testid="talks">
  <h2 id="talks-heading">{t().talksHeading}</h2>
  <ul class="cards">
    {#each talks as { id, minutes, playlist }, at (id)}
      <li class="card">
        <a href="#/playlists/{id}">
          <span class="fine">{t().talkName(minutes)}</span>
          <b>{playlist.title}</b>
        </a>
        <span class="fine">{lengthText(catalogue, playlist)}</span>
        <button
          type="button"
          class={{ primary: at === 0 }}
          aria-label={t().presentTalk(minutes)}
          disabled={playlistProblem(catalogue, playlist) !== null}
          onclick={() => {
            onpresent({ talkId: id, item: 0 });
          }}
        >
          {t().present}
        </button>
      </li>
    {/each}
  </ul>
</section>

<style>
  li {
    display: grid;
    grid-template: 1fr auto / 1fr auto;
    align-items: center;
    gap: 2px var(--space-2);
  }
  a {
    grid-column: 1 / -1;
    align-self: start;
    display: grid;
    text-decoration: none;
  }
  a:hover b {
    text-decoration: underline;
  }
  ul {
    --card-width: 360px;
  }
</style>
