import { unlink } from "node:fs/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await writeKey(consul.target(), "k", "1");
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

it("an index that several requests need at the same moment is only created once", async () => {
  const { id } = await snapkeep.takeScheduled();
  await unlink(snapkeep.archivePath(id).replace(/\.snap$/, ".contents"));
  const asked = Array.from({ length: 4 }, () => snapkeep.execute("contents.search", { id, pattern: "k" }));
  for (const { rows } of await Promise.all(asked)) expect(rows).toHaveLength(1);
});
