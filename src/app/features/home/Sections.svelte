<script lang="ts">
  import LinkCards from '../../ui/LinkCards.svelte';
  import { siteSections } from '../../ui/routes/content-pages';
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
  <h2>{t().sectionsHeading}</h2>
  <LinkCards {links} />
</section>

<style>
  section {
    --card-width: 220px;
  }
</style>
