<svelte:options namespace="svg" />

<script lang="ts">
  import { linkControlId } from '#core/control';
  import { nodeNamed } from '#i18n/words';
  import { boxAt, square } from '../../../ui/layout/geometry';
  import { isBetween } from '../layout/faults';
  import type { LinkMark, Wire } from '../layout/links';
  import { linePath } from '../layout/paths';
  import { SIGN_RADIUS } from '../layout/sizes';
  import t from '#texts/traffic';
  import { getStage } from './context';
  import Selectable from './Selectable.svelte';

  /** A link's fault sign or its handle. If the page has controls for links, a click on one of the link's `wires` works too. */
  const { link, wires }: { link: LinkMark; wires: readonly Wire[] } = $props();
  const stage = getStage();

  const SIGNS = {
    open: {
      tone: 'ink2',
      d: 'M-3-5.5l4.6 7.2m1.4-7.2l-4.6 7.2M-3 1.7a1.6 1.6 0 1 0 .01 0M3 1.7a1.6 1.6 0 1 0 .01 0',
    },
    cut: { tone: 'bad', d: 'M-3.5-3.5l7 7m0-7l-7 7' },
    held: { tone: 'warn', d: 'M-2.5-4v8m5-8v8' },
    slow: { tone: 'warn', d: 'M0-5v5l4 3' },
    heartbeat: { tone: 'accent', d: 'M-6 0h2l2-4.5 4 9 2-4.5h2' },
  };
  /** The arrow for a one-way fault. It points in the direction that still works. */
  const ONE_WAY = 'M-4.5 0h9m-4-4l4 4-4 4';
  const { from, to, state: status } = $derived(link);
  const isHealthy = $derived(status === 'open' || status === 'heartbeat');
  const links = $derived([{ from, to }, ...(link.others ?? [])]);
  /**
   * The click's action. It gives one command, so that one Undo reverts it. If no single command restores exactly the links of a
   * shared sign, each link takes its own click.
   */
  const action = $derived(
    stage.toggleLink && {
      id: linkControlId(from, to),
      name:
        link.isolated === undefined
          ? t()[isHealthy ? 'disconnectLink' : 'reconnectLink'](nodeNamed(from), nodeNamed(to))
          : t().reconnectNode(nodeNamed(link.isolated)),
      perform: stage.toggleLink.bind(null, link),
    },
  );
  const own = $derived(
    action ? wires.filter(({ ends = [] }) => links.some((each) => isBetween(each, ends))) : [],
  );
</script>

<Selectable
  selection={{ kind: 'link', from, to }}
  description={link.description}
  testId="link-{status}"
  box={boxAt(link, square(2 * SIGN_RADIUS))}
  opacity={link.opacity}
  {action}
>
  {#each own as { key, line } (key)}<path class="wire" d={linePath(line)} />{/each}
  <g
    class={['sign', status]}
    transform="translate({link.x} {link.y})"
    stroke="var(--{SIGNS[status].tone})"
    stroke-width={status === 'open' ? 1.2 : 2}
  >
    <circle r={SIGN_RADIUS + Number(status === 'open')} fill="var(--card)" />
    <path
      d={link.direction === undefined ? SIGNS[status].d : ONE_WAY}
      transform="rotate({link.direction ?? 0})"
      data-one-way={link.direction}
      fill="none"
      stroke-linecap="round"
      stroke-linejoin="round"
    />
  </g>
</Selectable>

<style>
  .wire {
    fill: none;
    stroke: transparent;
    stroke-width: 14;
    stroke-linecap: round;
  }
  .open circle {
    stroke: var(--wire);
  }
  @media (hover: hover) {
    :global(g:hover) > .wire {
      stroke: var(--accent);
      stroke-opacity: 0.2;
    }
    :global(g:hover) > .open {
      stroke: var(--on-accent);
    }
    :global(g:hover) > .open circle {
      fill: var(--accent);
      stroke: var(--accent);
    }
  }
</style>
