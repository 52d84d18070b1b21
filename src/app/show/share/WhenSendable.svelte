<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { getRunContext } from '../../run/context';
  import type { CueSubject } from '../cues/document.svelte';
  import { whyUnsendable } from './outgoing';
  import UnsendableDialog from './UnsendableDialog.svelte';

  /** Shows a dialog that sends something out only if no text of it has an error. */
  interface Props {
    readonly subject: CueSubject;
    readonly onclose: () => void;
    readonly children: Snippet;
  }
  const { subject, onclose, children }: Props = $props();
  const { session } = getRunContext();
  const checking = untrack(() => whyUnsendable(session, () => subject));
</script>

{#await checking then unsendable}
  {#if unsendable === null}
    {@render children()}
  {:else}
    <UnsendableDialog {...unsendable} {onclose} />
  {/if}
{/await}
