<script lang="ts">
  import { shell as t } from './messages/shell';
  import { getRunContext } from '../run/context';
  import type { View } from '../ui/routes/route';

  const { view: setting } = getRunContext();

  const views: readonly { readonly view: View; readonly name: string }[] = $derived([
    { view: 'stage', name: t().stage },
    { view: 'space-time', name: t().spaceTime },
  ]);
</script>

<div class="switch" role="group" aria-label={t().view} title="s">
  {#each views as { view, name } (view)}
    <button
      type="button"
      aria-pressed={setting.current === view}
      onclick={() => {
        setting.current = view;
      }}>{name}</button
    >
  {/each}
</div>

<style>
  .switch {
    display: flex;
  }
  button {
    border-radius: 0;
    min-height: 26px;
    padding: 2px 10px;
    color: var(--ink2);
  }
  button:first-child {
    border-radius: 7px 0 0 7px;
  }
  button:last-child {
    border-radius: 0 7px 7px 0;
    margin-left: -1px;
  }
  button[aria-pressed='true'] {
    background: var(--accent);
    border-color: var(--accent);
    color: var(--on-accent);
    font-weight: 600;
  }
  @media (width < 1024px) {
    button {
      flex: 1;
      min-height: 44px;
    }
  }
</style>
