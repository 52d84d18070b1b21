import { expect, test } from 'vitest';
import { defined } from '#core/testing/defined';
import { Incident } from '../simulation/incident';
import { truthOf, verdictOf } from '../simulation/verdict';
import { drillById } from './drills';
import { drillSlide } from './drill-slide';

test.each(['leaders-have-moved', 'under-replicated-at-night'] as const)(
  'the note for %s names the broker of the linked variant, and its commands end the incident',
  (id) => {
    const { link, note } = drillSlide(id);
    const [drill, variant] = defined(link).split('/').slice(2);
    const incident = new Incident(defined(drillById(defined(drill))), defined(variant));
    const truth = truthOf(incident);
    expect(note.match(/broker \d/g)).toEqual(truth.brokers.map((broker) => `broker ${broker}`));
    for (const command of note.split('\n').slice(1)) incident.enter(command);
    expect(verdictOf(incident, truth).shortfalls).toEqual([]);
  },
);
