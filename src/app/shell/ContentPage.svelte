<script lang="ts">
  import type { Component } from 'svelte';
  import type { ComparisonInfo } from '#analysis/reports/index';
  import Comparison from '../inspect/compare/Comparison.svelte';
  import { sourceOf } from '../ui/routes/comparison-route';
  import Glossary from '../learn/reference/Glossary.svelte';
  import HandoutPage from '../show/pictures/HandoutPage.svelte';
  import Playlists from '#app/show/present/playlists/Playlists.svelte';
  import Fidelity from '../learn/reference/Fidelity.svelte';
  import Kips from '../learn/reference/Kips.svelte';
  import Questions from '../learn/reference/Questions.svelte';
  import Rules from '../learn/reference/Rules.svelte';
  import Versus from '../learn/reference/Versus.svelte';
  import TranscriptPage from '../learn/transcript/TranscriptPage.svelte';
  import { exportChunk, type ExportChunk } from '../show/export/chunk';
  import { getRunContext } from '../run/context';
  import ChunkOutlet from '../ui/ChunkOutlet.svelte';
  import { contentTitle } from '../ui/routes/content-pages';
  import type { ContentRoute } from '../ui/routes/content-route';
  import type { SitePageProps } from './site-page-props';
  import SitePage from './SitePage.svelte';

  interface PageProps {
    readonly id: string | null;
    readonly onpresent: SitePageProps['onpresent'];
  }
  const PAGES: Partial<Record<ContentRoute['page'], Component<PageProps> | Component>> = {
    kips: Kips,
    versus: Versus,
    questions: Questions,
    glossary: Glossary,
    transcript: TranscriptPage,
    handout: HandoutPage,
    fidelity: Fidelity,
    playlists: Playlists,
    rules: Rules,
  };

  /** A reference page, a transcript, a handout, the playlists or a comparison. */
  const { router, route, onpresent }: SitePageProps = $props();
  const { session } = getRunContext();
  // Derived separately, so that stepping through a comparison does not count as navigation.
  const name = $derived(route.page);
  const id = $derived(route.id);
  const Content = $derived(PAGES[name]);
  const source = $derived(sourceOf({ page: name, id }));
</script>

{#key source ?? name}
  <SitePage page={name} {id} layout={source === null ? 'text' : 'full'}>
    {#if source !== null}
      <Comparison
        {route}
        {source}
        onroute={(next: ContentRoute) => {
          router.content = next;
        }}
      >
        {#snippet exportDialog(info: ComparisonInfo, onclose: () => void)}
          <ChunkOutlet chunk={exportChunk}>
            {#snippet children({ ExportDialog, WhenSendable, comparisonToExport }: ExportChunk)}
              <WhenSendable subject={{ comparison: source }} {onclose}>
                <ExportDialog
                  subject={comparisonToExport(session, { route, source }, info)}
                  first="video"
                  {onclose}
                />
              </WhenSendable>
            {/snippet}
          </ChunkOutlet>
        {/snippet}
      </Comparison>
    {:else}
      <h1 tabindex="-1">{contentTitle(name)}</h1>
      <Content {id} {onpresent} />
    {/if}
  </SitePage>
{/key}
