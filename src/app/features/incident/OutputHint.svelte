<script lang="ts">
  import { logOverview } from '../../../evidence/explain/messages/log-overview';
</script>

<p>{logOverview().needsOutput}</p>

<style>
  p {
    margin: 10px 0 0;
    color: var(--ink2);
    font-size: 13px;
  }
</style>
