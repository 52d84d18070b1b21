<script lang="ts">
  /** What is said below the stage of a room or a film, after the letter of the choice that it proves right. */
  interface Props {
    readonly text: string;
    /** Letter of a choice, or null. */
    readonly letter: string | null;
    /** A line above the text. An empty one keeps its place, so that the text stays where it is; null: none. */
    readonly lead: string | null;
    /** Size of the letters, in the room's unit `--u`. */
    readonly size: number;
    readonly tag: 'h1' | 'p';
    /** Notes are not as loud as what is said. */
    readonly isQuiet?: boolean;
  }
  const { text, letter, lead, size, tag, isQuiet = false }: Props = $props();
</script>

<div class="say">
  {#if letter !== null}<b class="letter" data-testid="answer">{letter}</b>{/if}
  <div>
    {#if lead !== null}<p class="lead" data-testid="lead">{lead}</p>{/if}
    <svelte:element
      this={tag}
      class={['text', isQuiet && 'quiet']}
      data-testid="room-sentence"
      style:font-size={`max(var(--least, 0px), ${size} * var(--u))`}>{text}</svelte:element
    >
  </div>
</div>

<style>
  .say {
    flex: 1 var(--shrink, 1) var(--choice-basis, 0%);
    display: flex;
    align-items: center;
    gap: calc(20 * var(--u));
    min-height: 0;
    padding: 0 calc(40 * var(--u));
  }
  .lead {
    min-height: 1.2em;
    margin: 0;
    color: var(--accent);
    font-size: max(var(--least, 0px), 24 * var(--u));
    font-weight: 700;
    line-height: 1.2;
  }
  .text {
    margin: 0;
    font-weight: 700;
    line-height: 1.3;
    letter-spacing: -0.01em;
    text-wrap: balance;
  }
  .quiet {
    font-weight: 400;
  }
  .letter {
    flex: none;
    display: grid;
    place-items: center;
    width: calc(60 * var(--u));
    height: calc(60 * var(--u));
    border-radius: 50%;
    background: var(--accent);
    color: var(--on-accent);
    font-size: calc(32 * var(--u));
    forced-color-adjust: none;
  }
</style>
