<script lang="ts" generics="Offer extends Slider | Switch">
  import { causeKey, type Slider, type Switch } from '#lessons/try-it/try-it';
  import t from '#texts/try-form';

  /** What a slider or a switch changes. A cause that the run rejects is not chosen. */
  interface Props {
    readonly label: string;
    readonly offers: readonly Offer[];
    readonly saved: Offer | undefined;
    /** The other control, whose cause this one cannot have too. */
    readonly other: Slider | Switch | undefined;
    /** The name of having none, if that is allowed. */
    readonly none?: string;
    /** Resolves with why it was rejected, or with null. */
    readonly onchoose: (offer: Offer | undefined) => Promise<string | null>;
  }
  const { label, offers, saved, other, none, onchoose }: Props = $props();

  /** The author's own take the place of the offers, so that choosing another cause and then this one again loses nothing. */
  let replaced = $state.raw<readonly Offer[]>([]);
  const own = $derived(saved === undefined ? replaced : [...replaced, saved]);
  const menu = $derived(new Map([...offers, ...own].map((offer) => [causeKey(offer), offer])));
  /** The cause that is being checked. */
  let wanted = $state<string | null>(null);
  let problem = $state<string | null>(null);

  /** A file can have causes that are not offered. */
  function nameOf(cause: string, offer: Offer): string {
    const named = offers.find((each) => causeKey(each) === cause) ?? offer;
    return named.label.replace(/[:：]$/, '') || cause;
  }

  async function choose(cause: string): Promise<void> {
    replaced = own;
    wanted = cause;
    const reason = await onchoose(menu.get(cause));
    if (wanted !== cause) return;
    wanted = null;
    problem = reason;
  }
</script>

<label class="field">
  {label}
  <select
    value={wanted ?? (saved === undefined ? '' : causeKey(saved))}
    onchange={({ currentTarget }) => choose(currentTarget.value)}
  >
    {#if none !== undefined}<option value="">{none}</option>{/if}
    {#each menu as [cause, offer] (cause)}
      <option value={cause} disabled={other !== undefined && causeKey(other) === cause}>
        {nameOf(cause, offer)}
      </option>
    {/each}
  </select>
</label>
{#if problem !== null}<p class="callout error" role="alert">{t().causeRejected(problem)}</p>{/if}
