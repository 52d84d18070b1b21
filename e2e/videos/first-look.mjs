// A tour of the page: the stage, a lesson's steps, the timeline, the inspector and the other views.
// npm run record -- --live e2e/videos/first-look.mjs
export default {
  title: 'A first look around',
  summary: 'What the page shows, and how to move through a run.',
  start: '#/kafka/slow-follower/0',
  run: async (tour) => {
    const { page } = tour;
    const button = (name) => page.getByRole('button', { name, exact: true });
    const onStage = (name) => page.getByTestId('stage').getByRole('button', { name }).first();
    const slider = page.getByRole('slider', { name: 'Timeline' });

    await tour.chapter('The stage');
    await tour.point({ locator: onStage(/^Broker 1,/), x: 0.3, y: 0.4 });
    await tour.say('Each broker has a row for the records in its log. The leader has a crown.');
    await tour.point(onStage(/^In-sync replicas/));
    await tour.say('The green outline encloses the in-sync replicas, the ISR.');
    await tour.point(onStage(/^The controller is running/));
    await tour.say('The controller stores the leader, the leader epoch and the ISR.');

    await tour.chapter('One record');
    await tour.say('Next plays to the next step. Watch the followers fetch the record.');
    await tour.click(button('Next'), '“Next”');
    await tour.pause(5);
    await tour.say(
      'The bars under the leader’s log show how far each follower has fetched. The high watermark follows the slowest.',
    );
    await tour.say('The arrow keys move by a single event.');
    await tour.press('ArrowLeft', 4);
    await tour.press('ArrowRight', 2);

    await tour.chapter('The timeline');
    await tour.say('Shift and an arrow key jump to the next step.');
    await tour.press('Shift+ArrowRight', 2);
    await tour.say('The timeline has a chapter for each step. Drag to any moment.');
    await tour.drag(
      { locator: slider, x: 0.24, y: 0.3 },
      { locator: slider, x: 0.5, y: 0.3 },
      'along the timeline',
    );
    await tour.press('Shift+ArrowRight');
    await tour.keepPoster();

    await tour.chapter('Why');
    await tour.click(page.getByRole('tab', { name: 'Why' }), '“Why”');
    await tour.say(
      'The inspector names the rule behind each event, and the values that it compared.',
    );
    await tour.say('Click a broker to act on it or to inspect it.');
    await tour.click({ locator: onStage(/^Broker 3,/), x: 0.08, y: 0.5 }, 'broker 3');
    await tour.click(page.getByRole('menuitem', { name: 'Inspect' }), '“Inspect”');
    await tour.say('Now it explains the state of broker 3.');

    await tour.chapter('More detail');
    await tour.press('s');
    await tour.say('The space-time view has a line for each node and an arrow for each message.');
    await tour.press('s');
    await tour.say('Press the question mark for all keys, or open Learn for the other scenarios.');
  },
};
