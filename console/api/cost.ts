import { useAnswer } from './answer.ts';
import { showCost } from './client.ts';

/** It changes by the hour, and each is a request of its own. */
const COST_MS = 10 * 60_000;

export const useCost = (name: string) =>
  useAnswer(
    `cost ${name}`,
    () => showCost(name),
    () => COST_MS,
  );
