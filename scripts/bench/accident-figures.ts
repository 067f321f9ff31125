import type { ProgressStep } from "../lib/say.ts";
import { ScriptError } from "../lib/script-error.ts";
import { readValueByHand, restoreFolderByHand } from "./by-hand.ts";
import { alternate, deleteFolder, isAnswered, lostFolder, measureAfterLoss, pickTimes } from "./rounds.ts";
import type { BenchKit } from "./stage.ts";
import { type BenchFigure, toFigure } from "./statistics.ts";

/** The last key of the archive, so that all others have to be unpacked before it. */
const key = "zone/timeout";
const versions = ["2500", "250"];

/** The everyday accidents: a deleted folder, and an overwritten key. Without Snapkeep, both need a temporary Consul. */
export async function measureAccidents(
  { stage, label, runs, folder, consulBinary }: BenchKit,
  step: ProgressStep,
): Promise<BenchFigure[]> {
  const snapshotIds: string[] = [];
  for (const body of versions) {
    if (!(await isAnswered(stage, `kv/${key}`, { method: "PUT", body })))
      throw new ScriptError("Consul didn't write the key.");
    snapshotIds.push((await stage.take()).row.id);
  }
  await stage.finishBackgroundWork();
  const [earlierId = ""] = snapshotIds;
  const byHand = {
    consulBinary,
    archive: stage.getArchiveFile(earlierId),
    address: stage.consul.address,
    folder,
  };
  const sides = {
    value: async () => requireExpectedValues(await stage.readVersions(key, snapshotIds)),
    valueByHand: async () => requireExpectedValues(await readValueByHand({ ...byHand, key })),
    folder: () => measureAfterLoss(stage, deleteFolder, () => stage.restoreFolder(earlierId, lostFolder)),
    folderByHand: () =>
      measureAfterLoss(stage, deleteFolder, () => restoreFolderByHand({ ...byHand, prefix: lostFolder })),
  };
  const results = await alternate(runs, sides, step);
  return [
    toFigure({
      name: `${label}: an earlier value`,
      ours: pickTimes(results, "value", "ms"),
      against: "agent -dev and kv get",
      rival: pickTimes(results, "valueByHand", "ms"),
      target: 0.2,
    }),
    toFigure({
      name: `${label}: deleted folder, all keys are back`,
      ours: pickTimes(results, "folder", "backMs"),
      against: "agent -dev, kv export and kv import",
      rival: pickTimes(results, "folderByHand", "backMs"),
      target: 0.25,
    }),
  ];
}

function requireExpectedValues(result: { values: string[]; ms: number }): { ms: number } {
  if (result.values.every((value, at) => value === versions[at])) return result;
  throw new ScriptError(`${key} was read as ${result.values.join(" and ")}.`);
}
