<script lang="ts">
  /** A text whose shell commands are set as code, and selected by one click. */
  const { text }: { text: string } = $props();

  const COMMAND = /((?:date '[^']+'(?:; )?|kafka-\w+\.sh(?: (?:--[\w-]+|HOST:\d+|topics))+)+)/;
</script>

{#each text.split(COMMAND) as part, index (index)}
  {#if index % 2 === 1}
    <code>
      {#each part.split(/( )/) as word, at (at)}
        <span class={{ flag: word.includes('-') }}>
          {word}
        </span>
      {/each}
    </code>
  {:else}
    {part}
  {/if}
{/each}

<style>
  code {
    font: var(--text-xs)/1.5 var(--mono);
    user-select: all;
  }
  .flag {
    white-space: nowrap;
  }
</style>
