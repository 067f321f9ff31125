import { isAppError } from "#core/kernel/errors.ts";
import type { Caller, UserCaller } from "#core/kernel/operations/operation.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { ConsulTarget } from "#testing/consul-http.ts";
import {
  deleteFolder,
  overwriteShopSettings,
  overwriteTimeout,
  routesFolder,
  searchFolder,
  writeHeartbeats,
  writeShopHotfix,
} from "./applications.ts";
import { takeSnapshot } from "./safeguards.ts";
import { dc1, newRequest, type Stage, waitForJob } from "./stage.ts";
import type { Team } from "./team.ts";

/** Snapkeep alerts two minutes after it has noticed a loss, so the last accident needs this much time. */
export const lastAccidentMs = 5 * minuteMs;

type Deploy = { note: string; doDamage: (consul: ConsulTarget) => Promise<unknown> };

/** The pipeline takes a snapshot, its deploy does the damage, and the alert follows. @returns that snapshot's ID. */
async function playBadDeploy(stage: Stage, team: Team, atMs: number, deploy: Deploy) {
  const { runtime, jumpTo } = stage;
  const snapshotId = await takeSnapshot(stage, await team.identifyPipeline(), { ...dc1, note: deploy.note });
  jumpTo(atMs + 2 * minuteMs);
  await deploy.doDamage(stage.consul.dc1);
  await runtime.checkLive();
  jumpTo(stage.nowMs() + 2 * minuteMs);
  await followUp(stage);
  return snapshotId;
}

/** Does now what Snapkeep does within a minute: it takes the snapshot that confirms or ends a loss, and alerts. */
async function followUp({ runtime }: Stage): Promise<void> {
  await runtime.checkRemovals();
  await runtime.summarize();
  await runtime.watch();
}

/** A developer may not read the lost API key. The engineer on call reads it, restores the folder and keeps the archive. */
export async function loseAndRestoreSearch(stage: Stage, team: Team, atMs: number): Promise<void> {
  const { act, jumpTo } = stage;
  const id = await playBadDeploy(stage, team, atMs, {
    note: "before deploy 412",
    doDamage: (consul) => deleteFolder(consul, searchFolder),
  });
  const keyId = Buffer.from(`${searchFolder}api-key`).toString("base64url");
  const reveal = { id, keyId, reason: "INC-214: the shop's search needs its API key" };

  jumpTo(atMs + 6.3 * minuteMs);
  await act(await team.signInDeveloper(), "contents.revealValue", reveal).catch((error: unknown) => {
    if (!isAppError(error) || error.code !== "forbidden") throw error;
  });
  jumpTo(atMs + 8.6 * minuteMs);
  const onCall = await team.signInOnCall();
  await act(onCall, "contents.revealValue", reveal);
  jumpTo(atMs + 11.2 * minuteMs);
  await restoreSearch(stage, onCall, id);
  await stage.runtime.checkLive();
  await followUp(stage);
  jumpTo(atMs + 24.7 * minuteMs);
  await download(stage, onCall, id);
}

/** No alert follows from three overwritten keys. The demo's user finds the deploy among the heartbeats, and undoes it. */
export async function deployAndHotfixShop(
  stage: Stage,
  team: Team,
  atMs: number,
  hour: number,
): Promise<void> {
  const { consul, jumpTo } = stage;
  const pipeline = await team.identifyPipeline();
  await takeSnapshot(stage, pipeline, { ...dc1, note: "before deploy 411" });
  jumpTo(atMs + 4 * minuteMs);
  await overwriteShopSettings(consul.dc1);
  await writeHeartbeats(consul.dc1, hour);
  await takeSnapshot(stage, pipeline, { ...dc1, note: "after deploy 411" });
  jumpTo(atMs + 47 * minuteMs);
  await writeShopHotfix(consul.dc1);
  await writeHeartbeats(consul.dc1, hour + 1);
  await takeSnapshot(stage, team.admin, { ...dc1, note: "after the hotfix" });
}

/** This loss and an overwritten value are left for the demo's user. */
export const loseRoutes = (stage: Stage, team: Team, atMs: number): Promise<unknown> =>
  playBadDeploy(stage, team, atMs, {
    note: "before deploy 413",
    doDamage: (consul) => Promise.all([overwriteTimeout(consul), deleteFolder(consul, routesFolder)]),
  });

async function restoreSearch({ act }: Stage, caller: Caller, snapshotId: string): Promise<void> {
  const selections = [{ prefix: searchFolder, onlyMissing: true }];
  const { id } = await act(caller, "recoveries.plan", { ...dc1, snapshotId, selections });
  const waitWhile = (...states: string[]) =>
    waitForJob("the partial restore", async () => {
      const restore = await act(caller, "recoveries.get", { id });
      return states.includes(restore.state) ? null : restore;
    });
  await waitWhile("planning");
  await act(caller, "recoveries.apply", { id, reason: "INC-214: deploy 412 deleted the search settings" });
  const { state, outcomeText } = await waitWhile("planned", "applying");
  if (state !== "applied") throw new Error(`Could not restore ${searchFolder}. ${outcomeText ?? ""}`);
}

/** Redeems the ticket and reads the whole archive, as the server does for a browser. */
async function download({ act, runtime }: Stage, caller: UserCaller, id: string): Promise<void> {
  const ticket = (await act(caller, "snapshots.download", { id })).url.split("/").at(-1) ?? "";
  const { archive, finished } = await runtime.streams.download(ticket, caller, newRequest("stream"), "once");
  let bytes = 0;
  for await (const chunk of await archive.open()) bytes += chunk.length;
  await finished(bytes, bytes === archive.bytes);
}
