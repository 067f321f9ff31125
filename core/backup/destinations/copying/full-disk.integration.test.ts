/**
 * Small disks need the namespaces of Linux.
 *
 * @module-tag linux
 */
import { mkdirSync, readdirSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { makeSmallDisk } from "#testing/faults/small-disk.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder, startRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

it("a full second disk contains no partial copy, is reported, and gets the copy once there is space", async () => {
  const dataFolder = newDataFolder();
  const second = path.join(dataFolder, "second");
  mkdirSync(second);
  const consul = await startConsulServer({ dev: true });
  const options = { consulAddress: consul.server.httpAddress, dataFolder };
  try {
    for (let index = 0; index < 4; index += 1)
      await writeKey(consul.target(), `big/${index}`, seedBytes(`big/${index}`, 500_000));
    const { startedBy } = await makeSmallDisk(second, 1024 * 1024);
    const cramped = await startKillableServer({ ...options, startedBy });
    const config = { kind: "folder", path: second } as const;
    await cramped.execute("copies.saveDestination", { encryption: "none", name: "second disk", config });
    const taken = await cramped.take();
    expect(taken.state).toBe("verified");
    const text = await waitFor(
      "the copy to fail",
      async () => (await cramped.execute("copies.list", {})).rows[0]?.text ?? null,
      { timeoutMs: 60_000 },
    );
    expect(text).toBe(`No disk space left in ${second}.`);
    await cramped.stop();

    let nowMs = Date.now() + 2 * 86_400_000;
    const clock = { nowMs: () => nowMs++, monotonicMs: () => performance.now() };
    const snapkeep = await startRuntime({ ...options, clock });
    // The small disk was replaced by a larger one.
    await snapkeep.runtime.copy();
    const [held] = (await snapkeep.execute("copies.destinations", {})).destinations;
    expect(held?.hold).toMatchObject({
      reason: "missing",
      text: "The folder is empty. Is the disk mounted?",
    });
    await snapkeep.execute("copies.confirmDestination", { id: held?.id ?? "" });
    await snapkeep.runtime.copy();
    expect((await snapkeep.execute("copies.list", {})).rows).toMatchObject([{ state: "good", text: null }]);
    expect(readdirSync(second, { recursive: true }).filter((name) => /partial/.test(String(name)))).toEqual(
      [],
    );
    await snapkeep.stop();
  } finally {
    await consul.stop();
    removeTempFolder(dataFolder);
  }
});
