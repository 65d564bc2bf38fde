/** What runs of a cluster, for people. Pure; the console has it too. */
export interface TaskCount {
  readonly wanted: number;
  readonly running: number;
  readonly starting: number;
}

export function together(counts: readonly TaskCount[]): TaskCount {
  const sum = (what: keyof TaskCount) => counts.reduce((all, count) => all + count[what], 0);
  return { wanted: sum('wanted'), running: sum('running'), starting: sum('starting') };
}

export const isShort = ({ wanted, running }: TaskCount): boolean => running < wanted;

export function countWords({ wanted, running, starting }: TaskCount): string {
  if (starting === 0) return `${running} of ${wanted} running`;
  return running === 0 ? `${starting} of ${wanted} starting` : `${running} of ${wanted} running, ${starting} starting`;
}

/** All together, and then each part that is not whole. Where nothing runs that would be every one of them. */
export function tasksText(parts: readonly (TaskCount & { readonly name: string })[]): string {
  const all = together(parts);
  if (all.running + all.starting === 0) return 'none';
  return [countWords(all), ...parts.filter(isShort).map((part) => `${part.name}: ${countWords(part)}`)].join('; ');
}
