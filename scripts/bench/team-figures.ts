import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { defer } from "#core/kernel/disposal.ts";
import type { ProgressStep } from "../lib/say.ts";
import { ScriptError } from "../lib/script-error.ts";
import { isAnswered } from "./rounds.ts";
import type { BenchKit, BenchStage } from "./stage.ts";
import { type BenchFigure, toFigure } from "./statistics.ts";

const folders = Array.from({ length: 400 }, (_, number) => `teams/${number}/`);
const keysPerTeam = 20;

async function writeTeamKeys(stage: BenchStage, value: string): Promise<void> {
  for (const folder of folders) {
    const writes = Array.from({ length: keysPerTeam }, (_, number) => ({
      KV: { Verb: "set", Key: `${folder}${number}`, Value: btoa(value) },
    }));
    if (!(await isAnswered(stage, "txn", { method: "PUT", body: JSON.stringify(writes) })))
      throw new ScriptError("Consul didn't write the keys.");
  }
}

/** The server's processor time for a revert in the folders of all teams, first without their channels, then with them. */
export async function measureTeams({ stage, runs }: BenchKit, step: ProgressStep): Promise<BenchFigure[]> {
  let messageCount = 0;
  const chat = createServer(async (request, response) => {
    if ((await text(request)).includes(`reverted ${keysPerTeam} keys`)) messageCount += 1;
    response.end();
  });
  await once(chat.listen(0, "127.0.0.1"), "listening");
  using _chat = defer(() => chat.close().closeAllConnections());
  const config = { kind: "slack", url: `http://127.0.0.1:${(chat.address() as AddressInfo).port}` } as const;
  const dc = { clusterId: await stage.findCluster(), datacenter: "dc1" };
  await writeTeamKeys(stage, "good");
  const to = (await stage.take()).row.id;

  async function measureRevert(): Promise<number> {
    await writeTeamKeys(stage, "bad");
    await stage.finishBackgroundWork();
    await stage.ask("job", { job: "watch" });
    const beforeMs = await stage.ask("cpuMs");
    const { row } = await stage.runToEnd("folders.planRevert", "folders.getRevert", {
      ...dc,
      folder: "teams/",
      to,
    });
    await stage.runToEnd("folders.applyRevert", "folders.getRevert", { id: row.id, reason: "bench" });
    await stage.ask("job", { job: "watch" });
    const cpuMs = (await stage.ask("cpuMs")) - beforeMs;
    await stage.ask("job", { job: "checkRemovals" });
    await stage.waitForNewestSnapshot();
    return cpuMs;
  }
  async function measureRounds(name: string): Promise<number[]> {
    const times: number[] = [];
    for (let round = 0; round < runs; round++) {
      step.detail(`round ${round + 1} of ${runs}, ${name}`);
      times.push(await measureRevert());
    }
    return times;
  }

  const restoreTimes = await measureRounds("without teams");
  for (const folder of folders)
    await stage.execute("alerts.saveChannel", { ...dc, name: folder, folders: [folder], config });
  const totalTimes = await measureRounds("with teams");
  if (messageCount !== runs * folders.length)
    throw new ScriptError(`The teams got ${messageCount} of ${runs * folders.length} messages.`);
  return [
    toFigure({
      name: `teams: processor time for telling ${folders.length} teams of a revert of ${folders.length * keysPerTeam} keys`,
      ours: totalTimes.map((totalMs, round) => totalMs - (restoreTimes[round] ?? 0)),
      against: "the revert",
      rival: restoreTimes,
      target: 1,
    }),
  ];
}
