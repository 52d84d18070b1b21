<script lang="ts">
  import LinkCards from '../../ui/LinkCards.svelte';
  import { siteSections } from '../../ui/routes/content-pages';
  import { CLUSTER_SANDBOX_HASH } from '../../ui/routes/route';
  import { library } from '../library/messages/library';
  import { home as t } from './messages/home';

  const links = $derived(
    siteSections().map((section) =>
      'summary' in section
        ? section
        : { ...section, href: `#/${section.page}`, summary: t()[section.page] },
    ),
  );
</script>

<section class="stack" data-testid="next-steps">
  <div class="inline spread">
    <h2>{t().sectionsHeading}</h2>
    <a href={CLUSTER_SANDBOX_HASH}>{library().clusterLink}</a>
  </div>
  <LinkCards {links} />
</section>

<style>
  section {
    --card-width: 220px;
  }
</style>
