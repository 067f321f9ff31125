import type { EvidenceReport } from "./contract.ts";

/** What a user or API token was allowed to do after each change, oldest first. */
export type RoleHistory = {
  kind: "person" | "token";
  /** `holder` null: didn't exist. `sinceMs` -Infinity: before all changes. `cause`: what ended the earlier roles. */
  states: readonly {
    sinceMs: number;
    holder: { name: string; roles: readonly string[] } | null;
    cause?: string;
  }[];
  /** Older entries lack the roles from groups. Until this time, the next known roles are assumed. */
  assumedUntilMs: number;
};

type Period = { from: Date; until: Date };

/** The users whose roles in a period are assumed. */
export function listUsersWithAssumedRoles(
  histories: readonly RoleHistory[],
  { from, until }: Period,
): string[] {
  return histories
    .filter(({ assumedUntilMs }) => assumedUntilMs > from.getTime())
    .map(({ states }) =>
      states.findLast(({ sinceMs, holder }) => holder !== null && sinceMs < until.getTime()),
    )
    .map((lastState) => lastState?.holder?.name)
    .filter((name) => name !== undefined);
}

/**
 * Compares the last recorded roles of a user with those that they had at `knownMs`. If they differ, the identity
 * provider changed them at an unknown time in between, so the user counts as having had both.
 */
export function addUnrecordedRoles(
  history: RoleHistory,
  roles: readonly string[],
  knownMs: number,
): RoleHistory {
  const last = history.states.at(-1);
  if (last?.holder == null) return history;
  if (new Set(last.holder.roles).symmetricDifference(new Set(roles)).size === 0) return history;
  const both = [...new Set([...last.holder.roles, ...roles])];
  const assumed = { ...last, holder: { ...last.holder, roles: both } };
  return { ...history, states: [...history.states.slice(0, -1), assumed], assumedUntilMs: knownMs };
}

/** Finds who had which role in a period, and when. */
export function listHeldRoles(
  histories: readonly RoleHistory[],
  { from, until }: Period,
): EvidenceReport["rolesHeld"] {
  const firstMs = from.getTime();
  const endMs = until.getTime();
  const toIso = (ms: number): string => new Date(ms).toISOString();
  return histories.flatMap(({ kind, states }) =>
    toRolePeriods(states)
      .filter(({ fromMs, untilMs }) => fromMs < endMs && untilMs > firstMs)
      .map(({ name, role, fromMs, untilMs }) => ({
        name,
        kind,
        role,
        from: fromMs <= firstMs ? null : toIso(fromMs),
        until: untilMs >= endMs ? null : toIso(untilMs),
      })),
  );
}

/** The time of each role. A change of another role doesn't interrupt it. */
export function toRolePeriods(states: RoleHistory["states"]) {
  const periods: { name: string; role: string; fromMs: number; untilMs: number; endedBy: string | null }[] =
    [];
  for (const [at, { sinceMs, holder }] of states.entries()) {
    const untilMs = states[at + 1]?.sinceMs ?? Number.POSITIVE_INFINITY;
    const endedBy = states[at + 1]?.cause ?? null;
    for (const role of new Set(holder?.roles)) {
      const last = periods.findLast((period) => period.role === role && period.untilMs === sinceMs);
      if (last === undefined)
        periods.push({ name: holder?.name ?? "", role, fromMs: sinceMs, untilMs, endedBy });
      else Object.assign(last, { untilMs, endedBy });
    }
  }
  return periods;
}
