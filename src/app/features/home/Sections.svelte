<script lang="ts">
  import { siteSections } from '../../ui/routes/content-pages';
  import { CLUSTER_SANDBOX_HASH } from '../../ui/routes/route';
  import SketchCard from '../../ui/SketchCard.svelte';
  import learn from '#texts/learn';
  import t from '#texts/home';

  const SKETCH_OF = {
    library: 'replicas',
    sandbox: 'crash',
    teach: 'talk',
    'your-cluster': 'servers',
  } as const;
  const links = $derived(
    siteSections().map((section) =>
      'summary' in section
        ? section
        : { ...section, sketch: SKETCH_OF[section.page], summary: t()[section.page] },
    ),
  );
</script>

<section class="stack" data-testid="next-steps">
  <div class="inline spread">
    <h2>{t().sectionsHeading}</h2>
    <a href={CLUSTER_SANDBOX_HASH}>{learn().clusterLink}</a>
  </div>
  <ul class="cards">
    {#each links as { page, sketch, title, summary } (page)}
      <SketchCard {sketch} {title} {summary} heading="h3" href="#/{page}" />
    {/each}
  </ul>
</section>

<style>
  section {
    --card-width: 220px;
  }
</style>
