import { withoutTokens } from "#app/_client/without-tokens.ts";
import { getDeepestFolder } from "#core/kernel/consul/key-folders.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { DatacenterAction } from "#core/monitoring/datacenters/contract.ts";
import type { PartialRestoreSelection } from "#core/restore/partial/contract.ts";
import { accessorOf, nameIn, tokens } from "./records.ts";
import { openDifferences, restoreEverything, restoreLoss } from "./restores.ts";
import { dc1, type Scene } from "./scene.ts";
import { pass, passToRun } from "./time.ts";

const stepsMax = 10;

/** The user keeps what is preselected, adds what is really lost, skips "Written again", and dismisses the offer. */
async function reviewLostWrites(scene: Scene, snapshotId: string): Promise<void> {
  const {
    groups,
    returnedTokens = [],
    accident,
    helps,
    restore,
  } = await openDifferences(scene, snapshotId, "lost");
  const selected = groups.flatMap(({ action, fate, title, isPreselected, items }) => {
    const lost = items.filter(helps);
    scene.log(
      `    list: ${action} ${items.length} in ${title} (${fate}), of which ${lost.length} would help`,
    );
    const good = action === "delete" ? items.filter((item) => !helps(item)) : [];
    const isEarly = ({ label }: { label: string }): boolean =>
      fate === "unsure" && !isPreselected && scene.earlyDeploys.has(getDeepestFolder(label));
    if (good.filter((item) => !isEarly(item)).length >= 10)
      scene.faults.add("The list of lost writes offers to delete a good folder");
    else if (good.length >= 10) scene.limits.add("createdBeforeNoticed");
    if (fate === "rewritten") return [];
    return isPreselected ? items : lost;
  });
  await restore("a review", selected);
  for (const token of [...returnedTokens, ...(accident?.tokens ?? [])]
    .map(nameIn)
    .filter(scene.model.isDeleted))
    await scene.change("a review", () => scene.consul.set(token, undefined));
  await scene.snapkeep.execute("datacenters.dismissOffer", { ...dc1, snapshotId });
  // An undo after the dismissal would be the user's own decision.
  scene.undos = [];
}

/** The user selects the keys whose old values are the right ones. Any others are hotfixes, which she marks as intended. */
async function reviewDifferences(
  scene: Scene,
  snapshotId: string,
  lossId: string | undefined,
): Promise<unknown> {
  const { groups, helps, restore } = await openDifferences(scene, snapshotId);
  if (groups.some(({ isPreselected }) => isPreselected)) scene.faults.add("The differences are preselected");
  const selected = groups.flatMap(({ action, kind, items }) =>
    action === "restore" && kind === "kv" ? items.filter(helps) : [],
  );
  if (selected.length > 0) return restore("a partial restore", selected);
  return scene.snapkeep.execute("losses.markIntended", { id: lossId ?? "", reason: "These are hotfixes." });
}

function snapshotOf(action: DatacenterAction | undefined): string | undefined {
  if (action?.kind === "link") return /[?&](?:a|snapshot)=([^&]+)/.exec(action.href)?.[1];
  return action && "snapshotId" in action ? action.snapshotId : undefined;
}

const hasOnlyRevokedTokens = ({ model }: Scene, selections: PartialRestoreSelection[]): boolean =>
  withoutTokens(selections, tokens.filter(model.isDeleted).map(accessorOf)).length === 0;

function pressMainButton(scene: Scene, [main, ...others]: DatacenterAction[]): Promise<unknown> {
  const snapshotId = snapshotOf(main);
  const intended = others.find((action) => action.kind === "intended");
  if (main?.kind === "take") return scene.snapkeep.take();
  if (main?.kind === "restorePart" && intended && hasOnlyRevokedTokens(scene, main.selections)) {
    const mark = { id: intended.id, kinds: ["acl-token" as const], reason: "We revoked these." };
    return scene.snapkeep.execute("losses.markIntended", mark);
  }
  if (main?.kind === "restorePart" && intended && scene.damage().every(({ kind }) => kind !== "missing"))
    // A mark also confirms the other values, so she reviews them first.
    return others.some(({ label }) => label === "Review differences…")
      ? reviewDifferences(scene, main.snapshotId, intended.id)
      : scene.snapkeep.execute("losses.markIntended", { id: intended.id, reason: "We deleted these." });
  if (main?.kind === "restorePart") return restoreLoss(scene, main.snapshotId, main.selections);
  if (snapshotId === undefined) {
    scene.faults.add(`The main button "${main?.label}" doesn't help`);
    return passToRun(scene);
  }
  if (main?.kind !== "link" || !main.href.startsWith("/comparisons"))
    return restoreEverything(scene, snapshotId);
  return main.href.includes("view=lost")
    ? reviewLostWrites(scene, snapshotId)
    : reviewDifferences(scene, snapshotId, intended?.id);
}

export async function pressMainButtonOnce(scene: Scene): Promise<void> {
  const { verdict } = await scene.snapkeep.execute("datacenters.check", dc1);
  scene.log(`  page: ${verdict.headline}. [${verdict.actions[0]?.label}]`);
  if (verdict.kind !== "protected") await pressMainButton(scene, verdict.actions);
}

/** The user opens the datacenter's page, and follows its main button until the status is green. */
export async function followMainButton(scene: Scene): Promise<void> {
  scene.ignoredDays.clear();
  for (let step = 0; step < stepsMax; step += 1) {
    const { verdict, now } = await scene.snapkeep.execute("datacenters.check", dc1);
    const { kind, headline, sentence, actions } = verdict;
    const snapshotId = snapshotOf(actions[0]);
    const button = `${actions[0]?.label}${snapshotId ? ` ${scene.labelOf(snapshotId)}` : ""}`;
    scene.log(`  page: ${headline}. ${sentence} [${button}] ${now.title}`);
    if (kind === "protected") return;
    await pressMainButton(scene, actions);
    await pass(scene, minuteMs);
  }
  throw new Error(`The status isn't green after ${stepsMax} steps.`);
}
