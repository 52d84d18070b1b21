<script lang="ts">
  import { getRunContext } from '../../run/context';
  import Handout from './Handout.svelte';

  const { session } = getRunContext();
</script>

<!-- A handout loads its figures once, so another run needs a new one. -->
{#key session.run}
  {#if session.run !== null}<Handout run={session.run} />{/if}
{/key}
