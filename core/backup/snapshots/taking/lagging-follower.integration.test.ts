import { expect, it, onTestFinished } from "vitest";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { startRuntime } from "#testing/runtime.ts";

it.each([
  ["a follower is stale, and a consistent one follows", "120", ["stale stale", "consistent verified"]],
  ["the leader of new servers is good", "0", ["stale verified"]],
])("a snapshot with a lower index from %s", async (_, lastContact, history) => {
  const [ahead, behind] = await Promise.all([
    startConsulServer({ dev: true }),
    startConsulServer({ dev: true }),
  ]);
  const proxy = await startFaultProxy({ target: ahead.server.httpAddress });
  const snapkeep = await startRuntime({ consulAddress: proxy.address });
  for (const stop of [ahead.stop, behind.stop, proxy.stop, snapkeep.remove]) onTestFinished(() => stop());
  for (let count = 0; count < 40; count += 1) await writeKey(ahead.target(), "count", String(count));
  const good = await snapkeep.take();

  proxy.retarget(behind.server.httpAddress);
  await proxy.use({ kind: "change-response-headers", set: { "x-consul-lastcontact": lastContact } });
  const { behindIndex } = await snapkeep.take({ mode: "stale" });
  expect(behindIndex).toBe(lastContact === "0" ? null : good.raftIndex);
  await expect
    .poll(async () => (await snapkeep.listRows()).map(({ mode, state }) => `${mode} ${state}`).reverse())
    .toEqual(["consistent verified", ...history]);
  expect(await snapkeep.take({ mode: "stale" })).toMatchObject({ state: "verified" });
});
