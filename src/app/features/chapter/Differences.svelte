<script lang="ts">
  import { chapter as t } from './messages/chapter';

  /** The most consequential difference comes first. */
  const TOPICS = [
    'election',
    'truncation',
    'acks',
    'belowMinimum',
    'leaving',
    'rejoining',
    'fencing',
    'retries',
    'cluster',
  ] as const;
</script>

<p>{t().differencesIntro} <a href="#/versus">{t().versusLink}</a></p>
<table>
  <thead>
    <tr>
      <th scope="col">{t().topicColumn}</th>
      <th scope="col">{t().minikafkaColumn}</th>
      <th scope="col">{t().kafkaColumn}</th>
    </tr>
  </thead>
  <tbody>
    {#each TOPICS as topic (topic)}
      <tr>
        <th scope="row">{t()[`${topic}Topic`]}</th>
        <td data-column={t().minikafkaColumn}>{t()[`${topic}InMiniKafka`]}</td>
        <td data-column={t().kafkaColumn}>{t()[`${topic}InKafka`]}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  p {
    margin: 8px 0;
    line-height: 1.5;
  }
  a {
    color: var(--accent);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
    font-size: 14px;
  }
  th,
  td {
    padding: 9px 16px 9px 0;
    border-bottom: 1px solid var(--line2);
    text-align: left;
    vertical-align: top;
    overflow-wrap: anywhere;
  }
  thead th:first-child {
    width: 18%;
  }
  @media (width < 700px) {
    thead {
      display: none;
    }
    tr {
      display: grid;
      padding-block: 8px;
      border-bottom: 1px solid var(--line2);
    }
    th,
    td {
      padding: 2px 0;
      border: 0;
    }
    td::before {
      content: attr(data-column) ': ';
      color: var(--ink2);
      font-weight: 600;
    }
  }
</style>
