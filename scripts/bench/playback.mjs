import { withPages } from './pages.ts';
import { act, Sampler } from './sampler.mjs';

const SCENARIO = '#/kafka/slow-follower/0';

/**
 * Plays a scenario in each build, through the page's interface alone. Each figure has a `name`, its `baseline` samples
 * and a list of `samples` per build. The samples of a `continuous` figure are consecutive display frames, whose elapsed
 * time is only the display's interval.
 */
export async function measurePlayback(context, urls, { playedEvents }) {
  console.error('Measuring playback');
  const sampler = await Sampler.open(context);
  const scenarios = urls.map((url) => url + SCENARIO);
  const { baseline, samples } = await withPages(context, scenarios, (pages) => {
    const tasks = pages.map((page) => (key) => act(page, 'playFrame', key));
    return sampler.alternate(tasks, playedEvents);
  });
  // Mixed together, their proportion would depend on the frame rate, and so would the median.
  const tagged = (wanted) => samples.map((list) => list.filter(({ tag }) => tag === wanted));
  const subject = 'Kafka with 3 brokers';
  return [
    { name: `Playback frame, ${subject}`, continuous: true, baseline, samples: tagged() },
    { name: `Step to the next event, ${subject}`, baseline, samples: tagged('first') },
  ];
}
