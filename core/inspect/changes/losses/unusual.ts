import { groupBy } from "#core/kernel/group-by.ts";
import type { LossKind } from "../names.ts";
import { createRoutine, routineMs } from "../routine.ts";
import { isLargeFall, type Lost } from "../rule.ts";
import type { Absent } from "./find-absent.ts";
import { foldersOf, hasFallen, type Look } from "./look.ts";
import { type Missing, type MissingRecord, presenceOf, together } from "./missing.ts";
import { toFolder } from "./missing-parts.ts";
import { snapshotSight } from "./sight.ts";
import type { LossStore } from "./store.ts";

/** Leaves out routine and turnover. They excuse neither a large fall nor a key of a watched folder. */
export async function unusualOf(
  absent: Absent,
  falls: readonly Lost[],
  look: Look,
  store: Pick<LossStore, "history" | "takenFrom">,
): Promise<Missing> {
  const shortfalls = absent.shortfalls.filter(
    (one) => hasFallen(falls, one) || isLargeFall(one.of, one.of - one.count),
  );
  if (absent.keyPaths.length + absent.records.length + shortfalls.length === 0) return together([]);
  const since = new Date(look.at.getTime() - routineMs);
  const history = (await store.history(look, since, look.at)).filter(({ id }) => id !== look.snapshotId);
  const whole = groupBy(
    absent.records.filter(({ isItem }) => !isItem),
    ({ kind }) => kind,
  );
  const amounts = [...shortfalls, ...[...whole].map(([kind, its]) => ({ kind, count: its.length }))];
  const lost = createRoutine(history).lostIn({
    takenAt: new Date(look.at.getTime() + 1).toISOString(),
    kinds: amounts.map(({ kind, count }) => ({ kind, added: 0, changed: 0, removed: count })),
    mostlyIn: [],
    removedFrom: absent.keyPaths,
  });
  const isLost = (one: { kind: LossKind }) =>
    hasFallen(falls, one) || lost.kinds.some(({ kind }) => kind === one.kind);
  const entries = new Set(whole.get("config-entry")?.map(({ identity }) => identity));
  const isRoutine = (one: MissingRecord) =>
    one.isItem ? entries.has(one.identity) && !isLost({ kind: "config-entry" }) : !isLost(one);
  const records = absent.records.filter((one) => !isRoutine(one));
  // The records that a pipeline creates and deletes every day don't excuse one that was there all week.
  const doubtful = absent.records.filter((one) => one.isNeeded && isRoutine(one));
  const oldest =
    doubtful.length === 0 ? null : await look.open((await store.takenFrom(look, since))?.id ?? null);
  const then = oldest && snapshotSight(oldest);
  for (const one of doubtful)
    if (then === null || (await presenceOf(one, then)) === "present") records.push(one);
  const watched = look.watchedFolders.map(toFolder);
  return {
    keys: await absent.keysIn([...lost.keyPaths, ...foldersOf(falls), ...watched]),
    watchedKeys: await absent.keysIn(watched),
    records,
    shortfalls: shortfalls.filter(isLost),
  };
}
