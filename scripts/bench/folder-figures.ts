import { toRepoPath } from "../lib/paths.ts";
import type { ProgressStep } from "../lib/say.ts";
import { ScriptError } from "../lib/script-error.ts";
import { readValueByHand, restoreFolderByHand } from "./by-hand.ts";
import { timeCommand } from "./commands.ts";
import { formatStoredTime, linkSnapshotFiles, openStageDatabase } from "./database.ts";
import { alternate, lostFolder, pickTimes, type RoundResults, type RoundTimes, writeKeys } from "./rounds.ts";
import type { BenchKit, BenchStage } from "./stage.ts";
import { type BenchFigure, formatSeconds, toFigure, toRow } from "./statistics.ts";

const deployedKeys = Array.from({ length: 20 }, (_, number) => `${lostFolder}setting-${number}`);
const days = 7;
const hourMs = 3_600_000;
const pauseCpuMsMax = 300;
const grant = { role: "folder", clusterId: "c-environment", datacenter: "dc1", folder: lostFolder } as const;

/** `snapkeep log` and `snapkeep revert` as whole processes, with a folder's token. */
export async function measureFolders(
  { stage, label, runs, folder, consulBinary }: BenchKit,
  step: ProgressStep,
): Promise<BenchFigure[]> {
  const { text: token } = await stage.execute("tokens.create", { name: "bench", grants: [grant] });
  const latestId = await writeWeek(stage, step);
  const byHand = {
    consulBinary,
    archive: stage.getArchiveFile(latestId),
    address: stage.consul.address,
    folder,
  };

  async function timeSnapkeep(args: string[], expected: string): Promise<RoundTimes> {
    const env = { SNAPKEEP_ADDR: stage.url, SNAPKEEP_TOKEN: token };
    await stage.ask("lap");
    const { ms, output } = await timeCommand(process.execPath, [toRepoPath("dist/snapkeep.mjs"), ...args], {
      env,
    });
    if (!output.includes(expected))
      throw new ScriptError(`snapkeep ${args[0]} printed: ${output.slice(-500)}`);
    return { ms, pauseCpuMs: (await stage.ask("lap")).pauseCpuMs };
  }
  async function afterDeploy(rollBack: () => Promise<RoundTimes>): Promise<RoundTimes> {
    await writeKeys(stage, deployedKeys, "a bad deploy");
    const startedAt = performance.now();
    const result = await rollBack();
    const ms = performance.now() - startedAt;
    await waitForSnapshotAfterRestore(stage);
    return { ms, ...result };
  }

  const logs = await alternate(
    runs,
    {
      ours: () => timeSnapkeep(["log", lostFolder, "--since", `${days}d`], `from ${days * 24} snapshots`),
      byHand: () => readValueByHand({ ...byHand, key: `${lostFolder}setting-0` }),
    },
    step,
  );
  const reverts = await alternate(
    runs,
    {
      ours: () =>
        afterDeploy(() =>
          timeSnapkeep(["revert", lostFolder, "--to", latestId, "--reason", "bench", "--yes"], " matches "),
        ),
      byHand: () => afterDeploy(() => restoreFolderByHand({ ...byHand, prefix: lostFolder })),
    },
    step,
  );
  const toFigures = (name: string, results: RoundResults, against: string, target: number) => {
    const pauseCpuMs = Math.max(...pickTimes(results, "ours", "pauseCpuMs"));
    return [
      toFigure({
        name: `${label}: ${name}`,
        ours: pickTimes(results, "ours"),
        against,
        rival: pickTimes(results, "byHand"),
        target,
      }),
      toRow({
        name: `${label}: longest pause of the server during that`,
        ours: formatSeconds([pauseCpuMs]),
        target: { text: `≤ ${formatSeconds([pauseCpuMsMax])}`, isMet: pauseCpuMs <= pauseCpuMsMax },
      }),
    ];
  };
  return [
    ...toFigures("snapkeep revert of 20 keys", reverts, "agent -dev, kv export and kv import", 0.3),
    ...toFigures(
      "snapkeep log of a week of hourly snapshots",
      logs,
      "agent -dev and kv get in one snapshot",
      1,
    ),
  ];
}

/** A revert is followed by a snapshot, which would slow down the next turn. */
async function waitForSnapshotAfterRestore(stage: BenchStage): Promise<void> {
  await stage.ask("job", { job: "checkRemovals" });
  await stage.waitForNewestSnapshot();
  await stage.finishBackgroundWork();
}

/**
 * Takes one snapshot for each day, after a deploy. The other hours of that day share its files.
 * @returns the ID of the latest one
 */
async function writeWeek(stage: BenchStage, step: ProgressStep): Promise<string> {
  const modelIds: string[] = [];
  for (let day = 0; day < days; day++) {
    step.detail(`snapshot ${day + 1} of ${days}`);
    await writeKeys(stage, deployedKeys, `deploy ${day}`);
    modelIds.unshift((await stage.take()).row.id);
    await stage.finishBackgroundWork();
  }
  using db = openStageDatabase(stage);
  const nowMs = Date.now();
  db.transaction(() => {
    for (let age = 1; age < days * 24; age++) {
      const modelId = modelIds[Math.floor(age / 24)] ?? "";
      const id = age % 24 === 0 ? modelId : `s-week${String(age).padStart(8, "0")}`;
      const takenAt = formatStoredTime(nowMs - age * hourMs);
      for (const table of ["Snapshot", "SnapshotChange"]) {
        const model =
          db.prepare<[string], object>(`SELECT * FROM "${table}" WHERE id = ?`).get(modelId) ?? {};
        const values = Object.keys(model).map((column) => `@${column}`);
        db.prepare(`INSERT OR REPLACE INTO "${table}" VALUES (${values})`).run({ ...model, id, takenAt });
      }
      if (id !== modelId) linkSnapshotFiles(stage, modelId, id);
    }
  }).immediate();
  return modelIds[0] ?? "";
}
