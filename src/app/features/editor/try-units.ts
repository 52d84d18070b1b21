/** The editor shows a Try it's times in seconds. */
import { NUMBER_MAX } from '#core/limits';
import type { Unit } from '#lessons/try-it/try-it';
import t from '#texts/try-form';

const factorOf = (unit: Unit): number => (unit === 'ms' ? 1_000 : 1);

export function shownNumber(stored: number, unit: Unit): number {
  return stored / factorOf(unit);
}

export function storedNumber(shown: number, unit: Unit): number {
  return Math.min(NUMBER_MAX, Math.round(shown * factorOf(unit)));
}

export function withUnit(name: string, unit: Unit): string {
  return unit === 'ms' ? t().inSeconds(name) : name;
}
