import { mkdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { hangBelow, withHangingFolders } from "#testing/faults/folder-faults.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { startWebhookReceiver } from "#testing/servers/webhook-receiver.ts";

const hanging = ["nas1", "nas2", "nas3", "nas4", "nas5"];
/** As many file threads as the released server has. */
const [, threads = ""] = /UV_THREADPOOL_SIZE=(\d+)/.exec(readFileSync("package.json", "utf8")) ?? [];

it("five folders that hang harm only their own destinations, say so, and recover", async () => {
  const consul = await startConsulServer({ dev: true });
  const receiver = await startWebhookReceiver();
  const snapkeep = await startKillableServer({
    consulAddress: consul.server.httpAddress,
    env: { ...withHangingFolders, UV_THREADPOOL_SIZE: threads },
  });
  const foreignFiles = Array.from({ length: 200 }, (_, at) => [`nas5/share/other/${at}.txt`, ""]);
  const top = folderWith(Object.fromEntries(foreignFiles));
  onTestFinished(async () => {
    await snapkeep.kill();
    snapkeep.removeData();
    receiver.stop();
    await consul.stop();
  });
  const configOf = (name: string, folder = "share") =>
    ({ kind: "folder", path: path.join(top, name, folder) }) as const;
  const silentText = (name: string) => `${configOf(name).path} doesn't respond.`;
  const destinations = async () => (await snapkeep.execute("copies.destinations", {})).destinations;
  const ids: Record<string, string> = {};
  for (const name of ["disk", ...hanging]) {
    mkdirSync(configOf(name).path, { recursive: true });
    ids[name] = (
      await snapkeep.execute("copies.saveDestination", { encryption: "none", name, config: configOf(name) })
    ).id;
  }
  await snapkeep.execute("alerts.saveChannel", { name: "ops", config: receiver.config });
  await snapkeep.takeIndexed();
  await snapkeep.copy();

  // Only a listing looks at these files, and the changed setting starts one.
  const releases = ["nas1", "nas2", "nas3", "nas4", "nas5/share/other"].map((folder) =>
    hangBelow(path.join(top, folder)),
  );
  await snapkeep.execute("copies.saveDestination", { id: ids.nas5, name: "nas5", adopts: true });
  const clicks = ["nas1", "nas1", "nas1", "nas1", "nas1", "nas2", "nas2", "nas3"]
    .map((name) => refusal(snapkeep.execute("copies.test", { id: ids[name] ?? "" })))
    .concat(
      [configOf("nas4"), configOf("nas4", "unsaved")].map((config) =>
        refusal(snapkeep.execute("copies.tryDestination", { name: "new", config })),
      ),
      refusal(
        snapkeep.execute("copies.saveDestination", {
          encryption: "none",
          name: "new",
          config: configOf("nas4", "new"),
        }),
      ),
    );

  expect(await snapkeep.take()).toMatchObject({ state: "verified" });
  const round = snapkeep.copy();
  await snapkeep.signIn();
  await expect.poll(async () => (await destinations())[0]).toMatchObject({ counts: { good: 2 } });
  // All of that has worked without waiting for the folders to be given up.
  expect(await Promise.race([...clicks, "still waiting"])).toBe("still waiting");

  for (const result of await Promise.all(clicks)) expect(result).toMatch("doesn't respond");
  await round;
  await snapkeep.copy();
  expect((await destinations()).slice(1)).toMatchObject(
    hanging.map((name) => ({
      fault: expect.stringContaining(silentText(name)),
      hold: null,
      counts: { good: 1, waiting: 1, bad: 0 },
    })),
  );
  const alerts = async (kind: string) => {
    await snapkeep.watch();
    const its = receiver.received.filter((one) => one.kind === kind && one.title.includes("Copies to nas"));
    return its.map(({ detail }) => detail).sort();
  };
  await expect
    .poll(() => alerts("raised"))
    .toEqual(hanging.map((name) => expect.stringContaining(silentText(name))));

  for (const release of releases) release();
  const recovered = { fault: null, searchText: null, hold: null, counts: { good: 2, waiting: 0, bad: 0 } };
  await expect
    .poll(() => snapkeep.copy().then(destinations))
    .toMatchObject(["disk", ...hanging].map(() => recovered));
});
