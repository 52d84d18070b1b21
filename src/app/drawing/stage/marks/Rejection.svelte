<svelte:options namespace="svg" />

<script lang="ts">
  import type { RejectionMark } from '../layout/rejections';

  import Icon from './Icon.svelte';
  import Label from './Label.svelte';
  import Selectable from './Selectable.svelte';

  const { rejection }: { rejection: RejectionMark } = $props();

  const { bar, bounces, labels, messageId, description } = $derived(rejection);
</script>

<Selectable
  selection={messageId === null || messageId < 0
    ? { kind: 'frame' }
    : { kind: 'message', message: messageId }}
  {description}
  testId="rejection"
  box={bar}
>
  <rect {...bar} rx="3" fill="var(--bad)" />
  {#each bounces as { token }, index (index)}<circle
      cx={token.x}
      cy={token.y}
      r="10"
      fill="var(--bad-bg)"
      stroke="var(--bad)"
      stroke-width="1.5"
    />
    <Icon name="cross" {...token} size={0.75} />{/each}
  {#each labels as label (label.key)}<Label {label} titled={false} />{/each}
</Selectable>
