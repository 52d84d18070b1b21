<script lang="ts">
  import { logOverview } from '../../../evidence/explain/messages/log-overview';
  import WithCommands from './WithCommands.svelte';
</script>

<p><WithCommands text={logOverview().needsOutput} /></p>

<style>
  p {
    margin: 10px 0 0;
    color: var(--ink2);
    font-size: 13px;
  }
</style>
