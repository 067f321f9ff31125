// The user reads every warning, and knows the right values. No restore may make a record older without a warning.
import { withoutTokens } from "#app/_client/without-tokens.ts";
import { preflightNames } from "#core/restore/full/contract.ts";
import type { Selection } from "#core/restore/partial/contract.ts";
import { waitFor } from "../wait-for.ts";
import { accessorOf, tokens, typeOf } from "./records.ts";
import { dc1, type Scene } from "./scene.ts";

const reason = "an accident";

export const untilEnded = <Job extends { state: string }>(read: () => Promise<Job>): Promise<Job> =>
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
    const isUnseenDeletion =
      !before.has(name) && model.lastWrite(name)?.snapshotIds.every(model.showsDeletion);
    if (new RegExp(`${name}\\b`).test(shown))
      await scene.change("a repeated write", () => scene.consul.set(name, before.get(name)));
    else if (isUnseenDeletion && typeOf(name) === "key") scene.limits.add("deletedDuringAccident");
    else
      scene.faults.add(
        `Without a warning, ${button} ${before.has(name) ? "reverts" : "revives"} a ${typeOf(name)}`,
      );
  }
}

export async function applyPlan(scene: Scene, button: string, id: string): Promise<void> {
  const { canApply, warnings, counts, notes } = await readPlan(scene, id);
  const texts = [...warnings.map(({ title }) => title), ...notes].join(" ");
  scene.log(`    plan: ${counts.create} new, ${counts.update} changed, ${counts.delete} deleted. ${texts}`);
  if (!canApply) return;
  const run = (step: "apply" | "undo") =>
    scene.snapkeep.execute(`recoveries.${step}`, { id, reason }).then(() => readPlan(scene, id));
  await press(scene, button, warnings, () => run("apply"));
  scene.undos = [() => run("undo")];
}

/** If the plan warns of tokens that were revoked, the user leaves them out. */
export async function restoreLoss(scene: Scene, snapshotId: string, selections: Selection[]): Promise<void> {
  const plan = (chosen: Selection[]) =>
    scene.snapkeep.execute("recoveries.plan", { ...dc1, snapshotId, selections: chosen });
  const first = await readPlan(scene, (await plan(selections)).id);
  const revokedIds = tokens
    .filter(scene.model.isDeleted)
    .map(accessorOf)
    .filter((accessorId) => JSON.stringify(first.warnings).includes(accessorId));
  const { id } = revokedIds.length === 0 ? first : await plan(withoutTokens(selections, revokedIds));
  await applyPlan(scene, "a partial restore", id);
}

export async function restoreEverything(scene: Scene, snapshotId: string): Promise<void> {
  const { execute } = scene.snapkeep;
  const { id: preflightId } = await execute("restores.startPreflight", { ...dc1, snapshotId });
  const { lines, impact } = await untilEnded(() => execute("restores.preflight", { id: preflightId }));
  const warnings = lines.filter(({ result, isExpected }) => result !== "pass" && !isExpected);
  scene.log(`    preflight: ${warnings.map(({ title }) => title).join(", ")}`);
  const confirmation = { confirmDatacenter: "dc1", reason, repair: true };
  await press(scene, "a full restore", [warnings, impact?.keys], async () => {
    const input = { ...dc1, ...confirmation, snapshotId, preflightId, accepted: [...preflightNames] };
    const { id } = await readRestore(scene, (await execute("restores.start", input)).id);
    const rollBack = () => scene.snapkeep.execute("restores.returnToSafety", { id, ...confirmation });
    scene.undos = [async () => readRestore(scene, (await rollBack()).id)];
  });
}
