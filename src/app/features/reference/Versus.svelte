<script lang="ts">
  import { modelPairs } from '../../../content/comparisons/model-pairs';
  import {
    MODEL_TOPICS,
    topicId,
    topicTexts,
  } from '../../../content/comparisons/model-differences';
  import { formatContentRoute } from '../../ui/routes/content-route';
  import { versus as t } from './messages/versus';

  /** How MiniKafka differs from Kafka. A topic with an authored pair opens both models where they diverge. */
  const GROUPS = ['failover', 'producers', 'isr', 'watermark'] as const;
  const paired = new Set(modelPairs.map(({ topic }) => topic));
</script>

<p class="lead">{t().introduction}</p>
{#each GROUPS as group (group)}
  <section aria-labelledby="versus-{group}">
    <h2 id="versus-{group}">{t()[`${group}Heading`]}</h2>
    <table>
      <thead>
        <tr>
          <th scope="col">{t().situationColumn}</th>
          <th scope="col">{t().miniKafkaColumn}</th>
          <th scope="col">{t().kafkaColumn}</th>
        </tr>
      </thead>
      <tbody>
        {#each MODEL_TOPICS[group] as topic (topic)}
          {@const { title, miniKafka, kafka } = topicTexts(topic)}
          <tr>
            <th scope="row">
              {#if paired.has(topic)}
                <a href={formatContentRoute({ page: 'versus', id: topicId(topic), at: null })}>
                  {title}
                </a>
              {:else}
                {title}
              {/if}
            </th>
            <td data-column={t().miniKafkaColumn}>{miniKafka}</td>
            <td data-column={t().kafkaColumn}>{kafka}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>
{/each}
<p class="lead">{t().commonGround} <a href="#/chapter">{t().chapterLink}</a></p>

<style>
  .lead {
    margin-block: var(--space-4);
    font-size: var(--text-m);
  }
  h2 {
    margin: 26px 0 6px;
    font-size: var(--text-l);
  }
  a {
    color: var(--accent);
  }
  table {
    width: 100%;
    border: 1px solid var(--line);
    border-collapse: collapse;
    background: var(--surface);
    table-layout: fixed;
  }
  th,
  td {
    padding: var(--space-2) var(--space-3);
    border-bottom: 1px solid var(--line);
    text-align: left;
    vertical-align: top;
    overflow-wrap: anywhere;
  }
  thead th {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  thead th:first-child {
    width: 26%;
  }
  tbody th {
    font-weight: 600;
  }
  @media (width < 760px) {
    thead {
      display: none;
    }
    tr {
      display: grid;
      padding-block: var(--space-2);
      border-bottom: 1px solid var(--line);
    }
    th,
    td {
      padding-block: 3px;
      border: 0;
    }
    th a {
      display: block;
      padding-block: 6px;
    }
    td::before {
      content: attr(data-column) ': ';
      color: var(--ink2);
      font-weight: 600;
    }
  }
</style>
