import { chownSync, readdirSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { newDataFolder } from "#testing/runtime.ts";

const nobody = 65_534;
const isRoot = process.getuid?.() === 0;

it("an unprivileged service restores a snapshot and compares the result", async () => {
  const consul = await startConsulServer({ dev: true });
  const dataFolder = newDataFolder();
  if (isRoot)
    for (const name of ["", ...readdirSync(dataFolder)])
      chownSync(path.join(dataFolder, name), nobody, nobody);
  const startedBy = isRoot ? ["setpriv", `--reuid=${nobody}`, `--regid=${nobody}`, "--clear-groups"] : [];
  const snapkeep = await startKillableServer({
    consulAddress: consul.server.httpAddress,
    dataFolder,
    startedBy,
  });
  await writeKey(consul.target(), "kept", "from the snapshot");
  const { id } = await snapkeep.take();
  await writeKey(consul.target(), "kept", "changed");
  expect(await restoreWords(() => snapkeep, id).restore()).toMatchObject({
    state: "succeeded",
    verdict: "snapshot",
  });
  expect(await readKey(consul.target(), "kept")).toBe("from the snapshot");
  await snapkeep.stop();
  await consul.stop();
});
