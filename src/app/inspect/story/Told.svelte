<script lang="ts">
  import { captionText, withUnitsJoined } from '#drawing/measures';

  /** A text of the story: its first sentence as the headline, under an optional lead, and then the rest. */
  interface Props {
    readonly text: string;
    /** Stands under a text that is only a headline. */
    readonly reason?: string | null;
    readonly lead?: string | undefined;
    readonly tone?: 'accent' | 'ok';
  }
  const { text, reason = null, lead, tone = 'accent' }: Props = $props();
  /** A headline with more characters than this gets smaller type. */
  const LONG_HEADLINE = 90;
  const { headline, explanation } = $derived(captionText(withUnitsJoined(text)));
</script>

{#if headline !== ''}
  <h2 class={{ long: headline.length > LONG_HEADLINE }}>
    {#if lead !== undefined}<span class="kicker" style:color="var(--{tone})">{lead}</span>{/if}
    {headline}
  </h2>
{/if}
<p>{reason ?? explanation}</p>

<style>
  .long {
    --headline: calc(var(--reading) + 1px);
  }
  p {
    color: var(--ink2);
    font-size: var(--reading);
    line-height: 1.45;
  }
  p:not(:empty) {
    margin-top: 0.4em;
  }
  /* A caption can take five lines on a phone, and must fit on a short screen too. */
  @media (width < 700px) and (height < 730px) {
    p {
      line-height: 1.3;
    }
  }
</style>
