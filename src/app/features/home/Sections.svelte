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
</script>

<section class="stack" data-testid="next-steps">
  <div class="inline spread">
    <h2>{t().sectionsHeading}</h2>
    <a href={CLUSTER_SANDBOX_HASH}>{learn().clusterLink}</a>
  </div>
  <ul class="cards">
    {#each siteSections() as { page, title } (page)}
      <SketchCard
        sketch={SKETCH_OF[page]}
        {title}
        summary={t()[page]}
        heading="h3"
        href="#/{page}"
      />
    {/each}
  </ul>
</section>

<style>
  section {
    --card-width: 220px;
  }
</style>
