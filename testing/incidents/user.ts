import { minuteMs } from "#core/kernel/time/durations.ts";
import type { DatacenterAction } from "#core/monitoring/datacenters/contract.ts";
import { firstKeys, nameIn, typeOf } from "./records.ts";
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
    if (action === "delete" && items.length - lost.length >= 10)
      scene.faults.add("The list of lost writes offers to delete a good folder");
    if (fate !== "rewritten") return isPreselected ? items : lost;
    for (const name of lost.map(nameIn)) {
      const writer = scene.lastWriters.get(name);
      if (writer === "a partial restore" || writer === "a review")
        scene.excuses.set(name, "restoredDuringOffer");
      if (writer === "defaults") scene.excuses.set(name, "defaultDuringOffer");
    }
    return [];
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

function snapshotOf(action: DatacenterAction | undefined): string | undefined {
  if (action?.kind === "link") return /[?&](?:a|snapshot)=([^&]+)/.exec(action.href)?.[1];
  return action && "snapshotId" in action ? action.snapshotId : undefined;
}

function pressMainButton(scene: Scene, [main, ...others]: DatacenterAction[]): Promise<unknown> {
  const snapshotId = snapshotOf(main);
  const intended = others.find((action) => action.kind === "intended");
  if (main?.kind === "take") return scene.snapkeep.take();
  if (main?.kind === "restorePart" && intended && scene.damage().every(({ kind }) => kind !== "missing"))
    return scene.snapkeep.execute("losses.markIntended", { id: intended.id, reason: "We deleted these." });
  if (main?.kind === "restorePart") return restoreLoss(scene, main.snapshotId, main.selections);
  if (snapshotId === undefined) {
    scene.faults.add(`The main button "${main?.label}" doesn't help`);
    return passToRun(scene);
  }
  const isReview = main?.kind === "link" && main.href.includes("view=lost");
  return isReview ? reviewLostWrites(scene, snapshotId) : restoreEverything(scene, snapshotId);
}

/** Below a green status, the timeline can still say that a few keys are missing. */
function excuseNotice(scene: Scene, title: string): void {
  const keys = scene
    .damage()
    .filter(({ name, kind }) => typeOf(name) === "key" && (kind === "missing" || kind === "default"));
  const missingCount = keys.filter(({ name, kind }) => kind === "missing" && firstKeys.includes(name)).length;
  if (missingCount > 0 && missingCount < 10 && /keys? (is|are) missing/.test(title))
    for (const { name } of keys) scene.excuses.set(name, "fewKeysLeft");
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
    if (kind === "protected") return excuseNotice(scene, now.title);
    await pressMainButton(scene, actions);
    await pass(scene, minuteMs);
  }
  throw new Error(`The status isn't green after ${stepsMax} steps.`);
}
