import { rmSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";

let dataFolder: string;
let second: string;
beforeEach(() => {
  dataFolder = makeTempFolder("snapkeep-lost-");
  second = makeTempFolder("snapkeep-second-");
});
afterEach(() => {
  for (const folder of [dataFolder, second]) removeTempFolder(folder);
});

const start = (env = {}) => startRuntime({ consulAddress: "http://127.0.0.1:1", dataFolder, env });

async function encrypt(snapkeep: TestRuntime, id: string): Promise<void> {
  const { recoveryKey } = await snapkeep.execute("copies.beginKeys", { id });
  await snapkeep.execute("copies.confirmKeys", { id, recoveryKey });
}

it("without Snapkeep's key, locations and channels show what to enter again, and nothing is written unencrypted", async () => {
  const config = { kind: "folder", path: second } as const;
  const before = await start();
  const { id } = await before.execute("copies.saveDestination", {
    encryption: "none",
    name: "second disk",
    config,
  });
  await encrypt(before, id);
  await before.execute("alerts.saveChannel", {
    name: "hook",
    config: { kind: "slack", url: "https://example.com/hook" },
  });
  await before.stop();
  rmSync(path.join(dataFolder, "secret.key"));

  const after = await start({ SNAPKEEP_KEY_LOST: "true" });
  const look = async () => (await after.execute("copies.destinations", {})).destinations[0];
  try {
    expect(await look()).toMatchObject({ place: "unknown", placeFields: {}, isSealed: true });
    expect((await look())?.fault).toContain("Edit the destination and enter them again.");
    expect((await after.execute("alerts.channels", {})).channels[0]?.host).toContain(
      "enter its settings again",
    );

    await after.execute("copies.saveDestination", { id, name: "second disk", config });
    expect(await look()).toMatchObject({ place: second, isSealed: true });
    await expect(after.execute("copies.test", { id })).rejects.toThrow("Change the encryption keys");
    await after.execute("copies.beginKeys", { id });
    await expect(after.execute("copies.test", { id })).rejects.toThrow("Change the encryption keys");

    await encrypt(after, id);
    await after.execute("copies.test", { id });
    expect(await look()).toMatchObject({ isSealed: true, fault: null });
  } finally {
    await after.stop();
  }
});
