<script lang="ts">
  import type { Catalogue } from '../../worker/protocol';
  import type { PlaylistPosition } from '../../lessons/playlist';
  import { lengthText, playlistProblem } from './labels';
  import { playlist as t } from './messages/playlist';
  import { readyMadeTalks } from '../../content/talks/talks';
  import { toolSlides } from './talk-endings';

  const {
    catalogue,
    onpresent,
  }: { catalogue: Catalogue; onpresent: (from: PlaylistPosition) => void } = $props();
</script>

<section aria-labelledby="talks-heading" data-testid="talks">
  <h2 id="talks-heading">{t().talksHeading}</h2>
  <ul>
    {#each readyMadeTalks(toolSlides) as { id, minutes, playlist } (id)}
      <li>
        <a href="#/playlists/{id}">
          <span>{t().talkName(minutes)}</span>
          <b>{playlist.title}</b>
        </a>
        <span>{lengthText(catalogue, playlist)}</span>
        <button
          type="button"
          aria-label={t().presentTalk(minutes)}
          disabled={playlistProblem(catalogue, playlist) !== null}
          onclick={() => {
            onpresent({ playlist, item: 0, minutes });
          }}
        >
          {t().present}
        </button>
      </li>
    {/each}
  </ul>
</section>

<style>
  h2 {
    margin: 0 0 var(--space-2);
    font-size: var(--text-l);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(360px, 100%), 1fr));
    gap: var(--space-2);
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: grid;
    grid-template: 1fr auto / 1fr auto;
    align-items: center;
    gap: 2px var(--space-2);
    padding: 10px 14px;
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  a {
    grid-column: 1 / -1;
    align-self: start;
    display: grid;
    color: var(--accent);
    text-decoration: none;
  }
  a:hover b {
    text-decoration: underline;
  }
  b {
    font-weight: 600;
  }
  span {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
</style>
