/**
 * Small disks need the namespaces of Linux.
 *
 * @module-tag linux
 */
import { spawn } from "node:child_process";
import { mkdirSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { saveWithConsul, saveWithCurl } from "#testing/backup-script.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { noteSecret } from "#testing/evidence.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { type KillableServer, startKillableServer } from "#testing/faults/killable-server.ts";
import { makeFileLimit, makeSmallDisk } from "#testing/faults/small-disk.ts";
import { makeTempFolder, registerChild, removeTempFolder } from "#testing/leftovers.ts";
import { waitFor } from "#testing/wait-for.ts";

/** Larger than the database, less than half of the archive. */
const diskBytes = 8 * 1024 * 1024;
const noCopyText = /^No copy was kept, but the client received the archive\. The archive disk is full\./;

let consul: SingleServer;
let proxy: FaultProxy;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
  for (let index = 0; index < 40; index += 1)
    await writeKey(consul.target(), `big/${index}`, seedBytes(`big/${index}`, 500_000));
});
afterAll(async () => {
  await proxy?.stop();
  await consul?.stop();
});

// The first test shows that both are the same failure, so the others need only one of them.
describe.each([
  ["a disk that is full", (folder: string) => makeSmallDisk(folder, diskBytes), true],
  ["a limit on the size of files", async () => makeFileLimit(diskBytes), false],
])("%s in the middle of an archive", (_name, makeDisk, hasSecondFaults) => {
  let dataFolder: string;
  let snapkeep: KillableServer;
  let token: string;

  beforeAll(async () => {
    dataFolder = makeTempFolder("snapkeep-data-");
    const archives = path.join(dataFolder, "archives");
    mkdirSync(archives);
    const { startedBy } = await makeDisk(archives);
    snapkeep = await startKillableServer({ consulAddress: proxy.address, dataFolder, startedBy });
    const input = { name: "cron", grants: [{ role: "backup" as const }] };
    token = noteSecret((await snapkeep.execute("tokens.create", input, snapkeep.user)).text);
  });
  afterAll(async () => {
    await snapkeep?.kill();
    if (dataFolder !== undefined) removeTempFolder(dataFolder);
  });

  async function newest() {
    const [row] = await snapkeep.listRows();
    if (row === undefined) throw new Error("There is no snapshot.");
    return snapkeep.waitForSnapshot(row.id);
  }

  it("doesn't affect the client, and an alert says that no copy was kept", async () => {
    // The command succeeds only if Consul's own check accepts the file.
    const saved = await saveWithConsul({ address: snapkeep.origin, token });
    expect(saved).toMatchObject({ code: 0 });
    expect(saved.archive?.length).toBeGreaterThan(2 * diskBytes);
    const row = await newest();
    expect(row).toMatchObject({ state: "failed", failureCode: "storage_full", archiveBytes: null });
    expect(row.failureText).toMatch(noCopyText);
    await waitFor("the alert", async () => {
      const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
      return (
        alerts.some(({ condition, detail }) => condition === "failing" && noCopyText.test(detail)) || null
      );
    });
  });

  if (!hasSecondFaults) return;

  it("also holds back the last bytes if the rest isn't valid", async () => {
    const onSnapshot = { path: "/v1/snapshot" };
    await proxy.use({ kind: "cut-response", at: { beforeEndBytes: 1 }, ending: "clean" }, onSnapshot);
    expect(await saveWithCurl({ address: `${snapkeep.origin}/v1/snapshot`, token })).toMatchObject({
      code: 18,
    });
    expect(await newest()).toMatchObject({ state: "failed", failureCode: "consul_broken_stream" });
    await proxy.clear();
  });

  it("fails as usual if the client has disconnected", async () => {
    const held = await proxy.hold("answer", { path: "/v1/snapshot" });
    const header = `X-Consul-Token: ${token}`;
    const child = spawn("curl", ["-s", "--limit-rate", "1M", "-H", header, `${snapkeep.origin}/v1/snapshot`]);
    registerChild(child);
    const begun = new Promise((resolve) => child.stdout.once("data", resolve));
    held.release();
    await begun;
    child.kill("SIGKILL");
    expect((await newest()).failureText).toMatch(/^The archive disk is full\. Nothing was stored\./);
  });
});
