import { Readable } from "node:stream";
import { expect, it, onTestFinished } from "vitest";
import { sendArchive } from "#core/engine/consul/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { Fault } from "#testing/faults/fault-types.ts";
import { connectTo, prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { withAddressCheck } from "./checked-client.ts";

const consul = prepareConsul();

it.each<[string, number, Fault | null, boolean]>([
  ["a change right after another one isn't checked again", 999, null, true],
  ["a change after a second is checked", 1_000, null, false],
  ["a change after a broken connection is checked", 0, { kind: "cut-request", when: "before-body" }, false],
  [
    "a change after a gateway's error is checked",
    0,
    { kind: "answer-at-once", status: 502, text: "" },
    false,
  ],
])("%s", async (_, pauseMs, fault, isSent) => {
  const { proxy, connection } = await consul.behindProxy();
  let nowMs = 0;
  let hasMoved = false;
  const client = withAddressCheck(connection.client, { monotonicMs: () => nowMs }, async () => {
    if (hasMoved) throw createConflictError("Not sent.");
  });
  const write = (key: string) =>
    refusal(client.change(`/v1/kv/${key}`, { method: "PUT", token: connection.token }));
  if (fault !== null) await proxy.use(fault, { method: "PUT", times: 1 });
  await write("first");
  nowMs += pauseMs;
  hasMoved = true;
  await write("second");
  expect(proxy.requests.some(({ url }) => url === "/v1/kv/second")).toBe(isSent);
});

it.each(["a change", "an archive"])("the next address is checked before it gets %s", async (kind) => {
  const { proxy: first } = await consul.behindProxy();
  const { proxy: second, connection } = await consul.behindProxy();
  await first.use({ kind: "refuse-connections" });
  const client = connectTo(first.address, second.address);
  onTestFinished(client.close);
  async function assertAddress(address: string): Promise<void> {
    if (address === second.address) throw createConflictError("Not sent.");
  }
  const sending =
    kind === "a change"
      ? withAddressCheck(client, { monotonicMs: () => 0 }, assertAddress).change("/v1/kv/a", {
          method: "PUT",
        })
      : sendArchive({
          ...connection,
          client,
          assertAddress,
          archive: { bytes: 1, sha256: "", open: async () => Readable.from([Buffer.from("a")]) },
          idleTimeoutMs: minuteMs,
          answerTimeoutMs: minuteMs,
          beforeFirstByte: async () => {},
          onBytes: () => {},
          onAllSent: () => {},
        });
  expect(await refusal(sending)).toBe("conflict: Not sent.");
  expect(second.requests.filter(({ method }) => method === "PUT")).toEqual([]);
});

it("a change goes to the address that reaches its datacenter, although the other one responds, too", async () => {
  const { proxy: cutOff } = await consul.behindProxy();
  const { proxy: own, connection } = await consul.behindProxy();
  await cutOff.use(
    { kind: "answer-at-once", status: 500, text: "No path to datacenter" },
    { path: /dc=dc1/ },
  );
  const client = connectTo(cutOff.address, own.address);
  onTestFinished(client.close);
  await client.getJson("/v1/catalog/datacenters");
  await client.getJson("/v1/status/leader?dc=dc1");
  const checked = withAddressCheck(client, { monotonicMs: () => 0 }, async () => {});
  const answer = await checked.change("/v1/kv/a?dc=dc1", { method: "PUT", token: connection.token });
  expect(answer.status).toBe(200);
});
