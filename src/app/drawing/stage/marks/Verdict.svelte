<svelte:options namespace="svg" />

<script lang="ts">
  /** A tick, a cross or a pause sign in a disc. */
  const { tone, transform }: { tone: 'ok' | 'bad' | 'warn'; transform: string } = $props();

  const SIGNS = { ok: 'M-4.5 0l3 3.5 6-7', bad: 'M-3.5-3.5l7 7m0-7l-7 7', warn: 'M-2.5-4v8m5-8v8' };
</script>

<g {transform}>
  <circle r="9" fill="var(--{tone})" />
  <path
    d={SIGNS[tone]}
    fill="none"
    stroke="var(--card)"
    stroke-width="2"
    stroke-linecap="round"
    stroke-linejoin="round"
  />
</g>
