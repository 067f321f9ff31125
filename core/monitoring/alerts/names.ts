// Without zod, because the browser imports this file.

import { everywhere, type Scope } from "#core/kernel/permission.ts";

/** The page of a change that waits for approval. */
export const changeHref = (id: string): string => `/schedules#${id}`;

/** How long a drill or a restore proves that a datacenter can be restored. */
export const proofDaysMost = 35;

/**
 * Whether a channel gets an alert. A large loss is only sent as `removal`, so `loss` includes it.
 * @param only the alerts that it names. Without any, it gets all.
 */
export const isChosen = (only: readonly string[], condition: string): boolean =>
  only.length === 0 || only.includes(condition) || (condition === "removal" && only.includes("loss"));

/** A silence always ends, so that a forgotten one can't replace a channel's settings. */
export const silenceLimits = { days: 30, daysAhead: 90, alerts: 2_000, atOnce: 1_000 } as const;

/** The datacenter or the cluster that contains all these scopes, otherwise the installation. */
export function commonScope([first, ...others]: readonly Scope[]): Scope {
  if (first === undefined || others.some((one) => one.clusterId !== first.clusterId)) return everywhere;
  const { clusterId, datacenter } = first;
  return { clusterId, datacenter: others.some((one) => one.datacenter !== datacenter) ? null : datacenter };
}
