// The user reads every warning, and knows the right values. No restore may make a record older without a warning.
import { setTimeout as sleep } from "node:timers/promises";
import { withoutTokens } from "#app/_client/without-tokens.ts";
import { preflightNames, type RestoreImpact } from "#core/restore/full/contract.ts";
import type { PartialRestoreSelection } from "#core/restore/partial/contract.ts";
import { waitFor } from "../wait-for.ts";
import { accessorOf, jobFolder, nameIn, type Records, tokens, typeOf } from "./records.ts";
import { dc1, type Scene } from "./scene.ts";

const reason = "an accident";
const confirmation = { confirmDatacenter: "dc1", reason, repair: true };

const untilEnded = <Job extends { state: string }>(read: () => Promise<Job>): Promise<Job> =>
  waitFor("the end of a job", () => read().then((job) => (/ing$|interrupted/.test(job.state) ? null : job)));
const readPlan = ({ snapkeep }: Scene, id: string) =>
  untilEnded(() => snapkeep.execute("recoveries.get", { id }));
const readRestore = ({ snapkeep }: Scene, id: string) =>
  waitFor("the end of the monitoring", async () => {
    const restore = await untilEnded(() => snapkeep.execute("restores.get", { id }));
    return restore.phase === "watching" ? null : restore;
  });

/** @param warnings what the page has shown. The user repeats the writes that it names. */
async function press(
  scene: Scene,
  button: string,
  warnings: unknown,
  work: () => Promise<unknown>,
): Promise<void> {
  const { model, live: before } = scene;
  const shown = JSON.stringify(warnings);
  const changed = await scene.change(button, () => work().then(scene.readSnapshots));
  for (const name of changed.filter((record) => model.isNewer(record, before, scene.live))) {
    if (!new RegExp(`${name}\\b`).test(shown)) judgeRevert(scene, button, name, before);
    else {
      model.discard(name, scene.live);
      await scene.change("a repeated write", () => scene.consul.set(name, before.get(name)));
    }
  }
}

function judgeRevert({ model, limits, faults }: Scene, button: string, name: string, before: Records): void {
  const { snapshotIds = [] } = model.lastWrite(name) ?? {};
  if (before.has(name)) faults.add(`Without a warning, ${button} reverts a ${typeOf(name)}`);
  else if (typeOf(name) === "token" && button === "a full restore") limits.add("revokedAfterSnapshot");
  else if (typeOf(name) === "key" && snapshotIds.every(model.showsDeletion))
    limits.add(snapshotIds.length === 0 ? "deletedBeforeAccident" : "deletedDuringAccident");
  else faults.add(`Without a warning, ${button} revives a ${typeOf(name)}`);
}

async function applyPlan(scene: Scene, button: string, id: string): Promise<void> {
  const { canApply, warnings, counts, notes } = await readPlan(scene, id);
  const texts = [...warnings.map(({ title }) => title), ...notes].join(" ");
  scene.log(`    plan: ${counts.create} new, ${counts.update} changed, ${counts.delete} deleted. ${texts}`);
  if (!canApply) return;
  const accepted = warnings.map(({ name }) => name);
  const read = () => readPlan(scene, id);
  await press(scene, button, warnings, () =>
    scene.snapkeep.execute("recoveries.apply", { id, reason, accepted }).then(read),
  );
  scene.undos = [() => scene.snapkeep.execute("recoveries.undo", { id, reason }).then(read)];
}

/** "Compare with now", and its list of differences. */
export async function openDifferences(scene: Scene, snapshotId: string, view?: "lost") {
  const { model, snapkeep } = scene;
  const { id } = await snapkeep.execute("comparisons.start", { a: { snapshotId }, b: dc1 });
  await untilEnded(() => snapkeep.execute("comparisons.get", { id }));
  return {
    ...(await snapkeep.execute("comparisons.restorable", { id, view })),
    helps: (item: { label: string }): boolean =>
      model.isNewer(nameIn(item), model.snapshots.get(snapshotId) ?? scene.live, scene.live),
    async restore(button: string, selected: readonly { id: number }[]): Promise<void> {
      if (selected.length === 0) return;
      const items = selected.map((item) => item.id);
      const plan = await snapkeep.execute("recoveries.planDifferences", { ...dc1, id, view, items });
      await applyPlan(scene, button, plan.id);
    },
  };
}

/** If the plan warns of tokens that were revoked, the user leaves them out. If it advises a comparison, she makes one. */
export async function restoreLoss(
  scene: Scene,
  snapshotId: string,
  selections: PartialRestoreSelection[],
): Promise<void> {
  const plan = (chosen: PartialRestoreSelection[]) =>
    scene.snapkeep.execute("recoveries.plan", { ...dc1, snapshotId, selections: chosen });
  const first = await readPlan(scene, (await plan(selections)).id);
  const revokedIds = tokens
    .filter(scene.model.isDeleted)
    .map(accessorOf)
    .filter((accessorId) => JSON.stringify(first.warnings).includes(accessorId));
  const { id } = revokedIds.length === 0 ? first : await plan(withoutTokens(selections, revokedIds));
  await applyPlan(scene, "a partial restore", id);
  if (!first.notes.some((note) => note.includes("Compare with now"))) return;
  const { undos } = scene;
  const { groups, helps, restore } = await openDifferences(scene, snapshotId);
  await restore(
    "a partial restore",
    groups.flatMap(({ items }) => items.filter((item) => scene.live.has(nameIn(item)) && helps(item))),
  );
  // Undoing values that she has compared would be her own decision.
  scene.undos = undos;
}

/** The preview only counts the config entries that revert, and links to the comparison with their names. */
async function readRevertedEntries({ snapkeep }: Scene, impact: RestoreImpact | null): Promise<string[]> {
  if (!impact?.groups.some(({ group, reverts }) => group === "config" && reverts > 0)) return [];
  const id = impact.comparisonId;
  await untilEnded(() => snapkeep.execute("comparisons.get", { id }));
  const { rows } = await snapkeep.execute("comparisons.differences", {
    id,
    kind: "config-entry",
    changes: "changed",
  });
  return rows.map(nameIn);
}

/** The cleaner deletes its folder as soon as the restore has brought it back. */
async function cleanJobsDuring<Result>({ consul }: Scene, restore: Promise<Result>): Promise<Result> {
  for (;;) {
    const result = await Promise.race([restore, sleep(20, null)]);
    if (result !== null) return result;
    // Consul refuses writes while it restores.
    await consul.deleteFolder(jobFolder).catch(() => undefined);
  }
}

export async function restoreEverything(scene: Scene, snapshotId: string): Promise<void> {
  const { execute } = scene.snapkeep;
  const { id: preflightId } = await execute("restores.startPreflight", { ...dc1, snapshotId });
  const { lines, impact } = await untilEnded(() => execute("restores.preflight", { id: preflightId }));
  const warnings = lines.filter(({ result, isExpected }) => result !== "pass" && !isExpected);
  scene.log(`    preflight: ${warnings.map(({ title }) => title).join(", ")}`);
  await press(
    scene,
    "a full restore",
    [warnings, impact?.keys, await readRevertedEntries(scene, impact)],
    async () => {
      const input = { ...dc1, ...confirmation, snapshotId, preflightId, accepted: [...preflightNames] };
      const { id } = await execute("restores.start", input);
      const { state } = await cleanJobsDuring(scene, readRestore(scene, id));
      if (state !== "succeeded") scene.faults.add(`A good restore has ended as ${state}`);
      scene.undos = [() => rollBack(scene, id)];
    },
  );
}

/** The writes that only its own safety snapshot has are discarded on purpose. */
async function rollBack(scene: Scene, id: string): Promise<void> {
  const { model, live, excuses, snapkeep } = scene;
  for (const name of model.names()) if (!model.isSaved(name, live)) excuses.set(name, "rolledBack");
  await readRestore(scene, (await snapkeep.execute("restores.returnToSafety", { id, ...confirmation })).id);
}
