import { Trouble } from "../lib/trouble.mjs";
import { readValueByHand, restoreFolderByHand } from "./by-hand.mjs";
import { afterLoss, alternate, deleteFolder, isAnswered, lostFolder } from "./rounds.mjs";
import { toFigure } from "./statistics.mjs";

/** The last key of the archive, so that all others have to be unpacked before it. */
const key = "zone/timeout";
const versions = ["2500", "250"];

/** The everyday accidents: a deleted folder, and an overwritten key. Without Snapkeep, both need a temporary Consul. */
export async function measureAccidents({ stage, label, runs, folder, consulBinary }, step) {
  const snapshotIds = [];
  for (const body of versions) {
    if (!(await isAnswered(stage, `kv/${key}`, { method: "PUT", body })))
      throw new Trouble("Consul didn't write the key.");
    snapshotIds.push((await stage.take()).row.id);
  }
  await stage.finishBackgroundWork();
  const [earlierId] = snapshotIds;
  const byHand = {
    consulBinary,
    archive: stage.archiveFile(earlierId),
    address: stage.consul.address,
    folder,
  };
  const sides = Object.entries({
    value: async () => checked(await stage.readVersions(key, snapshotIds)),
    valueByHand: async () => checked(await readValueByHand({ ...byHand, key })),
    folder: () => afterLoss(stage, deleteFolder, () => stage.restoreFolder(earlierId, lostFolder)),
    folderByHand: () =>
      afterLoss(stage, deleteFolder, () => restoreFolderByHand({ ...byHand, prefix: lostFolder })),
  });
  const results = await alternate(runs, sides, step);
  const of = (side, name) => results[side].map((result) => result[name]);
  return [
    toFigure({
      name: `${label}: an earlier value`,
      ours: of("value", "ms"),
      against: "agent -dev and kv get",
      rival: of("valueByHand", "ms"),
      target: 0.2,
    }),
    toFigure({
      name: `${label}: deleted folder, all keys are back`,
      ours: of("folder", "backMs"),
      against: "agent -dev, kv export and kv import",
      rival: of("folderByHand", "backMs"),
      target: 0.25,
    }),
  ];
}

function checked(result) {
  if (result.values.every((value, at) => value === versions[at])) return result;
  throw new Trouble(`${key} was read as ${result.values.join(" and ")}.`);
}
