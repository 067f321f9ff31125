import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import type { SaveChannelInput } from "#core/monitoring/alerts/contract.ts";
import { writeKey } from "#testing/consul-http.ts";
import { isWrite } from "#testing/faults/is-write.ts";
import {
  alerts,
  consul,
  fill,
  first,
  prepareLossFixture,
  proxy,
  snapkeep,
  startAgain,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";

prepareLossFixture();

/** Adds channels of which only `chat` wants to hear of a restore. @returns the requests that they get */
async function addChannels(): Promise<string[]> {
  const got: string[] = [];
  const receiver = createServer(async (request, response) => {
    got.push(`${request.url} ${await text(request)}`);
    response.setHeader("Connection", "close").end("ok");
  });
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void receiver.close());
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
  const other = await snapkeep.execute("clusters.create", { name: "other", addresses: [proxy.address] });
  const channels: Record<string, Partial<SaveChannelInput>> = {
    chat: {},
    disabled: { enabled: false },
    critical: { leastSeverity: "critical" },
    chosen: { only: ["overdue"] },
    cluster: { clusterId: other.id },
    datacenter: { clusterId, datacenter: "dc2" },
    pager: { config: { kind: "pagerduty", url, routingKey: "a".repeat(32) } },
    program: { config: { kind: "webhook", url, secret: `whsec_${btoa("a-secret-of-a-test-0123456789")}` } },
  };
  for (const [name, more] of Object.entries(channels))
    await snapkeep.execute("alerts.saveChannel", {
      name,
      config: { kind: "slack", url: `${url}/${name}` },
      ...more,
    });
  return got;
}

it("the result and one chat message count the keys that were written after the preflight", async () => {
  const got = await addChannels();
  const words = restoreWords(() => snapkeep, first);
  await writeKey(consul.target(), "app/1", "broken");
  const { id: preflightId } = await words.preflight();
  await fill("billing/", 50);

  const { state, removed } = await words.restore({ preflightId, confirmDatacenter: "default/dc1" });
  const said = "The restore removed 50 keys, and reverted 1 key.";
  expect({ state, removed }).toEqual({
    state: "succeeded",
    removed: { count: 50, reverted: 1, wasEmpty: false, text: said },
  });
  await expect
    .poll(() => got.filter((one) => one.includes(said)))
    .toEqual([expect.stringMatching(/^\/chat /)]);
  await take();
  expect((await alerts()).filter((one) => one.clusterId === clusterId && one.severity !== "notice")).toEqual(
    [],
  );
  const { rows } = await snapkeep.execute("alerts.deliveries", {});
  expect(rows.filter(({ kind }) => kind === "restore")).toMatchObject([{ channelName: "chat" }]);
});

it("the result stands if the safety snapshot can't be read after the last byte", async () => {
  const isSent = () => proxy.requests.slice(before).some(isWrite);
  const before = proxy.requests.length;
  await startAgain({
    aroundStore: (store) => ({
      ...store,
      open: (id, ...rest) =>
        id !== first && isSent() ? Promise.reject(new Error("EIO")) : store.open(id, ...rest),
    }),
  });
  await fill("billing/", 50);
  const { state, removed, log } = await restoreWords(() => snapkeep, first).restore();
  expect({ state, removed }).toEqual({ state: "succeeded", removed: null });
  expect(log.map((line) => line.text)).toContainEqual(expect.stringContaining("Could not count"));
});
