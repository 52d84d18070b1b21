<script lang="ts">
  import { legend as t } from './messages/legend';
  import { common } from '../../ui/messages/common';
  import Terms from '../glossary/Terms.svelte';
  import { modelOf } from '../../../models';

  const { modelId, onmarks }: { modelId: string; onmarks: () => void } = $props();

  /** What the commonest marks of the stage mean, in one line; the whole list is one press away. */
  const marks = $derived(
    modelOf(modelId).capabilities.controller
      ? ([
          ['solid', t().belowItsOwnHw],
          ['hatched', t().aboveIt],
          ['member', t().inTheIsr],
          ['outside', t().notInTheIsr],
          ['ring', t().timeSinceCaughtUp],
        ] as const)
      : ([
          ['solid', t().belowTheHighWatermark],
          ['hatched', t().aboveIt],
          ['member', t().inTheIsr],
          ['outside', t().notInTheIsr],
          ['ring', t().fetchAgeAgainstIts],
        ] as const),
  );
</script>

<div class="legend">
  <ul aria-label={common().readingTheMarks}>
    {#each marks as [kind, words] (kind)}
      <li><i class={kind} aria-hidden="true"></i><span><Terms text={words} /></span></li>
    {/each}
  </ul>
  <button type="button" onclick={onmarks}>{t().allMarks}</button>
</div>

<style>
  .legend {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 2px 14px;
  }
  button {
    font-size: 11px;
    border-color: transparent;
    background: none;
    padding: 0 2px;
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 14px;
    list-style: none;
    margin: 2px 0 0;
    padding: 0;
    font-size: 11px;
    color: var(--ink2);
  }
  li {
    display: flex;
    align-items: baseline;
    gap: 5px;
  }
  i {
    align-self: center;
    width: 14px;
    height: 11px;
    border-radius: 3px;
    forced-color-adjust: none;
  }
  .solid {
    background: var(--e0);
    border: 1px solid var(--e0);
  }
  .hatched {
    border: 1px solid var(--e0);
    background: repeating-linear-gradient(
      135deg,
      var(--hatch, var(--line2)) 0 1.5px,
      transparent 1.5px 4px
    );
  }
  .member {
    background: var(--isr);
    border: 1.5px solid var(--accent);
  }
  .outside {
    border: 1px dashed var(--ink3);
  }
  .ring {
    width: 11px;
    border-radius: 50%;
    border: 2px solid var(--ring, var(--line2));
    border-top-color: var(--ok);
    border-right-color: var(--ok);
  }
  @media (width < 1024px) {
    ul {
      margin-top: 8px;
    }
    button {
      min-height: 44px;
      font-size: 12px;
    }
  }
</style>
