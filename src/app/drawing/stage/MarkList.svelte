<script lang="ts">
  import Terms from '../../ui/glossary/Terms.svelte';
  import type { FetchMark } from './layout/fetches';
  import { epochText, type Label as LabelMark } from './layout/labels';
  import { ENVELOPE } from './layout/request-shapes';
  import Cell from './marks/Cell.svelte';
  import Condition from './marks/Condition.svelte';
  import Fetch from './marks/Fetch.svelte';
  import FetchLine from './marks/FetchLine.svelte';
  import FollowerProgress from './marks/FollowerProgress.svelte';
  import Gate from './marks/Gate.svelte';
  import Link from './marks/Link.svelte';
  import Wire from './marks/Wire.svelte';
  import Request from './marks/Request.svelte';
  import Texts from './marks/Texts.svelte';
  import { setStage } from './marks/context';
  import Hatches from './marks/Hatches.svelte';
  import Icon from './marks/Icon.svelte';
  import Label from './marks/Label.svelte';
  import Edge from './marks/Edge.svelte';
  import { marksOnStage, type MarkName } from './marks-on-stage';
  import t from '#texts/legend';

  /** The legend: the colours and marks of the stage, with what they mean. */
  interface Props {
    /** Whether to list only the marks that the page's stage currently shows. */
    readonly isOfStage?: boolean;
    /** The entries that a search has found. They come first, and are marked. */
    readonly found?: readonly MarkName[];
  }
  const { isOfStage = false, found = [] }: Props = $props();

  const id = $props.id();
  setStage({ id, selection: { kind: 'frame' }, leastTarget: 0, select: () => undefined });

  const SIGNS = { ok: '✓', warn: '…', bad: '✗' };
  const names = $derived((isOfStage ? marksOnStage() : null) ?? (Object.keys(t()) as MarkName[]));

  const box = { x: 13, y: 2, width: 38, height: 38 };
  const wide = { x: 2, y: 9, width: 60, height: 24 };
  const cell = { box, text: 'a', fontSize: 16, epoch: 0, corner: null };

  const LINKS = {
    wire: 'open',
    handle: 'open',
    disconnected: 'cut',
    oneWay: 'cut',
    held: 'held',
    heartbeat: 'heartbeat',
  } as const;
  const BARS = { progress: 'in-sync', slowest: 'slowest', outside: 'outside' } as const;
  const common = {
    key: '',
    tone: 'ink',
    selection: null,
    description: '',
    state: 'moving',
    counted: 0,
  } as const;
  const request = { ...ENVELOPE, ...common, x: 32, y: 21, scale: 1, angle: 0 };
  const word = (text: string) => [{ text, x: 0, y: 0, anchor: 'middle', bold: true } as const];

  function fetchMark(hasWatermark: boolean): FetchMark {
    const line = [
      { x: 8, y: 34 },
      { x: 42, y: 18 },
    ];
    return {
      ...common,
      line,
      x: 42,
      y: 18,
      reach: 1,
      isConsumers: false,
      isTied: true,
      isRejected: false,
      width: 32,
      height: 28,
      batch: null,
      texts: hasWatermark ? [] : word('?'),
      highWatermark: hasWatermark ? 1 : null,
    };
  }

  function label(text: string, look: LabelMark['look'], tone: LabelMark['tone']): LabelMark {
    const lines = [{ text, tone, bold: true }];
    return { key: text, testId: 'sample', box: wide, lines, tone, look, tooltip: '' };
  }
</script>

<svg width="0" height="0" aria-hidden="true">
  <defs><Hatches /></defs>
</svg>
<ul class="cards" data-testid="marks">
  {#each new Set([...found, ...names]) as name (name)}
    <li class="option">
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
            <Cell cell={{ ...cell, epoch: 1, corner: { text: '1', shape: 'epoch' } }} solid={1} />
          {:else if name === 'committed' || name === 'sequence'}
            <Cell
              cell={{ ...cell, corner: name === 'sequence' ? { text: '#0' } : null }}
              solid={1}
            />
          {:else if name === 'goesOn'}
            <Edge edge={{ key: 'after', x: 32, y: 21, highWatermark: 85 }} />
          {:else if name === 'uncommitted' || name === 'truncated'}
            <Cell {cell} solid={0} truncated={name === 'truncated'} />
          {:else if name === 'stored'}
            <Cell {cell} solid={0} down />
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
            <rect
              {...wide}
              rx="8"
              fill="var(--accent-bg)"
              stroke="var(--accent)"
              stroke-width="2"
            />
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
              fill="var(--ink)"
              stroke="var(--ink)"
              stroke-width="4"
            />
          {:else if name === 'fetch' || name === 'watermarkResponse'}
            {const fetch = $derived(fetchMark(name !== 'fetch'))}
            <FetchLine {fetch} />
            <Fetch {fetch} />
          {:else if name === 'progress' || name === 'slowest' || name === 'outside'}
            <FollowerProgress
              progress={{
                ...common,
                leader: 1,
                follower: 2,
                state: BARS[name],
                box: { x: 23, y: 16, width: name === 'progress' ? 38 : 22, height: 10 },
                texts: [{ text: '2', shape: 'brokers', x: 2, y: 21 }],
              }}
            />
          {:else if name === 'leaderEpoch'}
            <Texts
              texts={[0, 1].map((epoch) => epochText(epoch, { x: 17 + 30 * epoch, y: 21 }, 17))}
            />
          {:else if name === 'halo'}
            <rect
              {...wide}
              x="8"
              width="48"
              rx="9"
              fill="none"
              stroke="var(--accent)"
              stroke-opacity="0.25"
              stroke-width="8"
            />
          {:else if name === 'conditions'}
            {#each ['met', 'unmet', 'met'] as const as state, at (at)}
              <Condition
                condition={{
                  ...common,
                  state,
                  x: 12 + 20 * at,
                  y: 21,
                  lit: 0,
                  box,
                  texts: [],
                }}
              />
            {/each}
          {:else if name === 'lag'}
            <Label label={{ ...label('6 s', 'note', 'warn'), ring: 0.6, ringSize: 26 }} />
          {:else if name === 'message'}
            <Request
              request={{ ...request, form: 'card', width: 54, height: 28, texts: word('ISR') }}
            />
          {:else if name === 'dots'}
            <circle cx="22" cy="21" r="5" fill="var(--accent)" />
            <circle cx="42" cy="21" r="4" fill="none" stroke="var(--ink3)" stroke-width="1.5" />
          {:else if name === 'disk'}
            <Icon name="disk" x={32} y={21} />
            <text x="32" y="28" font-size="14" text-anchor="middle" fill="var(--ink)">1</text>
          {:else if name === 'key'}
            <rect {...wide} rx="12" fill="var(--stage)" stroke="var(--ink2)" />
            <path
              d="M31 21a3 3 0 1 0-6 0a3 3 0 1 0 6 0h8v4m-3-4v3"
              fill="none"
              stroke="var(--ink2)"
              stroke-width="1.5"
            />
          {:else if name === 'zone'}
            <rect {...wide} rx="8" fill="none" stroke="var(--ink3)" stroke-dasharray="9 4" />
            <rect
              x="16"
              y="13"
              width="42"
              height="16"
              rx="5"
              fill="var(--card)"
              stroke="var(--wire)"
            />
          {:else if name === 'load'}
            <path d="M8 21h48" stroke="var(--line)" stroke-width="8" />
            <path d="M8 21h28" stroke="var(--accent)" stroke-width="8" />
          {:else if name === 'health'}
            <Label label={label('!', 'note', 'warn')} />
          {:else if name === 'rejection'}
            <Request
              request={{
                ...request,
                form: 'card',
                x: 29,
                y: 23,
                width: 40,
                height: 22,
                tone: 'bad',
                texts: word('0<1'),
              }}
            />
            <Gate
              gate={{ key: '', x: 59, y: 21, size: 32, isUpright: true, open: 0, tone: 'bad' }}
            />
          {:else if name === 'aside'}
            <Request {request} />
          {:else}
            {const link = $derived({
              ...common,
              from: 1,
              to: 2,
              x: 32,
              y: 21,
              line: [
                { x: 2, y: 21 },
                { x: 62, y: 21 },
              ],
              state: LINKS[name],
              ...(name === 'oneWay' && { direction: 0 }),
            })}
            <Wire wire={{ ...link, state: link.state === 'heartbeat' ? 'open' : link.state }} />
            {#if name !== 'wire'}<Link {link} wires={[]} />{/if}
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
    row-gap: var(--space-1);
    font-size: var(--text-s);
  }
  li {
    margin: 0;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  mark {
    flex: 1;
    padding: var(--space-1) var(--space-2);
    border: 2px solid var(--accent);
    border-radius: var(--radius-m);
    background: none;
    color: inherit;
    font-weight: 600;
  }
  span {
    flex: none;
    line-height: 0;
  }
</style>
