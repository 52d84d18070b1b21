<script lang="ts">
  import { contentTitle } from '../ui/routes/content-pages';
  import SitePage from './SitePage.svelte';
</script>

<SitePage page="check">
  <h1 tabindex="-1">{contentTitle('check')}</h1>
</SitePage>
