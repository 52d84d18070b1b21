<script lang="ts">
  import { modelOf } from '../../../models';
  import Terms from '../../ui/glossary/Terms.svelte';
  import type { Label as LabelMark } from './layout/labels';
  import type { Pin as PinMark } from './layout/watermarks';
  import Cell from './marks/Cell.svelte';
  import { setStage } from './marks/context';
  import Hatches from './marks/Hatches.svelte';
  import Icon from './marks/Icon.svelte';
  import Label from './marks/Label.svelte';
  import Pin from './marks/Pin.svelte';
  import { legend as t } from './messages/legend';
  import { EPOCH_HUES } from '../../ui/layout/epoch-look';

  /** The legend: every colour and mark of the stage, with what it means. */
  interface Props {
    readonly modelId: string;
    readonly hasCluster?: boolean;
    /** The entries that a search has found. They come first, and are marked. */
    readonly found?: readonly Name[];
  }
  const { modelId, hasCluster = false, found = [] }: Props = $props();

  type Name = keyof ReturnType<typeof t>;

  const id = $props.id();
  setStage({ id, selection: { kind: 'frame' }, touch: false, select: () => undefined });

  const SIGNS = { ok: '✓', warn: '…', bad: '✗' };
  const NEED_A_NETWORK: readonly Name[] = [
    'unflushed',
    'deposed',
    'pending',
    'waitingPin',
    'disconnected',
    'held',
    'aside',
    'zone',
  ];
  const OF_CLUSTER: readonly Name[] = ['dots', 'disk', 'key', 'load', 'health'];
  const names = $derived(
    (Object.keys(t()) as Name[]).filter((name) =>
      OF_CLUSTER.includes(name)
        ? hasCluster
        : modelOf(modelId).capabilities.network || !NEED_A_NETWORK.includes(name),
    ),
  );

  const box = { x: 13, y: 2, width: 38, height: 38 };
  const wide = { x: 2, y: 9, width: 60, height: 24 };
  const cell = { box, text: 'a', fontSize: 16, epoch: 0, corner: null };

  function pin(state: PinMark['state'], hollow = false): PinMark {
    const head = { x: 20, y: 14, width: 24, height: 24 };
    const tip = { x: 32, y: 4 };
    return {
      follower: 2,
      leader: 1,
      offset: 0,
      state,
      hollow,
      receded: false,
      tip,
      box: head,
      description: '',
    };
  }

  function label(text: string, look: LabelMark['look'], tone: LabelMark['tone']): LabelMark {
    const lines = [{ text, tone, bold: true }];
    return { key: text, testId: 'sample', box: wide, lines, tone, look, tooltip: '' };
  }
</script>

<svg width="0" height="0" aria-hidden="true"><defs><Hatches /></defs></svg>
<ul data-testid="marks">
  {#each new Set([...found, ...names]) as name (name)}
    <li>
      <span inert aria-hidden="true">
        <svg width="64" height="42" stroke-linecap="round">
          {#if name === 'ok' || name === 'warn' || name === 'bad'}
            <rect
              {...wide}
              rx="8"
              fill="var(--{name}-bg)"
              stroke="var(--{name})"
              stroke-width="2"
            />
            <text x="32" y="26" font-size="16" text-anchor="middle" fill="var(--{name})">
              {SIGNS[name]}
            </text>
          {:else if name === 'epochs'}
            {#each EPOCH_HUES as hue, epoch (hue)}
              {@const small = { x: 1 + 22 * epoch, y: 9, width: 18, height: 24 }}
              <Cell cell={{ ...cell, box: small, text: String(epoch), epoch }} solid />
            {/each}
          {:else if name === 'committed'}
            <Cell cell={{ ...cell, corner: 'e0' }} solid />
          {:else if name === 'uncommitted' || name === 'truncated'}
            <Cell {cell} solid={false} truncated={name === 'truncated'} />
          {:else if name === 'stored'}
            <Cell {cell} solid={false} down />
          {:else if name === 'unflushed'}
            <rect
              {...wide}
              rx="8"
              fill="var(--warn-bg)"
              stroke="var(--warn)"
              stroke-width="2"
              stroke-dasharray="7 4"
            />
          {:else if name === 'slot'}
            <rect {...box} rx="6" fill="none" stroke="var(--ink3)" stroke-dasharray="4 4" />
          {:else if name === 'leader' || name === 'deposed'}
            <Icon name={name === 'leader' ? 'crown' : 'hollow-crown'} x={32} y={22} />
          {:else if name === 'enclosure'}
            <rect {...wide} rx="8" fill="var(--isr)" stroke="var(--accent)" stroke-width="2" />
          {:else if name === 'pending'}
            <rect
              {...wide}
              rx="8"
              fill="none"
              stroke="var(--warn)"
              stroke-width="3"
              stroke-dasharray="0.5 7"
            />
          {:else if name === 'flag'}
            <path
              d="M32 16v24M14 6h36v8H14z"
              fill="var(--accent)"
              stroke="var(--accent)"
              stroke-width="4"
            />
          {:else if name === 'pin' || name === 'waitingPin'}
            <Pin pin={pin('in-sync', name === 'waitingPin')} lit={false} />
          {:else if name === 'slowestPin' || name === 'outsidePin'}
            <Pin pin={pin(name === 'slowestPin' ? 'slowest' : 'outside')} lit={false} />
          {:else if name === 'lag'}
            <Label label={{ ...label('6 s', 'note', 'warn'), ring: 0.6 }} />
          {:else if name === 'message'}
            <Label label={label('Fetch', 'message', 'ink')} />
          {:else if name === 'dots'}
            <circle cx="22" cy="21" r="5" fill="var(--accent)" />
            <circle cx="42" cy="21" r="4" fill="none" stroke="var(--ink3)" stroke-width="1.5" />
          {:else if name === 'disk'}
            <Icon name="disk" x={32} y={21} />
            <text x="32" y="28" font-size="14" text-anchor="middle" fill="var(--ink)">1</text>
          {:else if name === 'key'}
            <rect {...wide} rx="12" fill="var(--bg)" stroke="var(--ink2)" />
            <path
              d="M31 21a3 3 0 1 0-6 0a3 3 0 1 0 6 0h8v4m-3-4v3"
              fill="none"
              stroke="var(--ink2)"
              stroke-width="1.5"
            />
          {:else if name === 'zone'}
            <rect {...wide} rx="8" fill="var(--line)" />
            <rect x="16" y="13" width="42" height="16" rx="5" fill="var(--surface)" />
          {:else if name === 'load'}
            <path d="M8 21h48" stroke="var(--line)" stroke-width="8" />
            <path d="M8 21h28" stroke="var(--accent)" stroke-width="8" />
          {:else if name === 'health'}
            <Label label={label('!', 'note', 'warn')} />
          {:else if name === 'rejection'}
            <path d="M6 13h42l-7-4v8l7-4" fill="var(--ink)" stroke="var(--ink)" stroke-width="2" />
            <path
              d="M48 29H6l7-4v8l-7-4M54 5h4v32h-4z"
              fill="var(--bad)"
              stroke="var(--bad)"
              stroke-width="2"
            />
          {:else if name === 'aside'}
            <path d="M4 21h56" stroke="var(--ink3)" stroke-dasharray="5 4" />
            <circle cx="32" cy="21" r="4.5" fill="var(--ink2)" />
          {:else}
            <path
              d="M4 21h16m24 0h16"
              stroke="var(--{name === 'held' ? 'warn' : 'bad'})"
              stroke-width="2"
              stroke-dasharray="4 5"
            />
            <Icon name={name === 'held' ? 'pause' : 'cross'} x={32} y={21} />
          {/if}
        </svg>
      </span>
      <svelte:element this={found.includes(name) ? 'mark' : 'div'}>
        <Terms text={t()[name]} />
      </svelte:element>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(290px, 100%), 1fr));
    gap: 4px 14px;
    list-style: none;
    margin: 0;
    padding: 0;
    font-size: 14px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 10px;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  mark {
    flex: 1;
    padding: 4px 8px;
    border: 2px solid var(--accent);
    border-radius: 7px;
    background: none;
    color: inherit;
    font-weight: 600;
  }
  span {
    flex: none;
    line-height: 0;
  }
</style>
