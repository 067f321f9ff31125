import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { fetchArchive } from "#testing/consul-http.ts";
import type { Fault } from "#testing/faults/fault-types.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { type ArchiveToSend, assertArchiveUnchanged, sendArchive } from "./send-archive.ts";

const consul = prepareConsul();
const sourceOf = (bytes: Buffer): ArchiveToSend => ({
  bytes: bytes.length,
  sha256: createHash("sha256").update(bytes).digest("hex"),
  open: async () => Readable.from([Buffer.from(bytes)]),
});

it.each([
  ["archive", /^ok$/],
  ["archivE", /^archive_invalid/],
])("checking for changes when the archive contains %s gives %s", async (text, outcome) => {
  const archive = { ...sourceOf(Buffer.from("archive")), open: sourceOf(Buffer.from(text)).open };
  expect(await refusal(assertArchiveUnchanged(archive, new AbortController().signal))).toMatch(outcome);
});

it.each<[string, string, { fault?: Fault; isCancelled?: true; isUnrecorded?: true }]>([
  ["succeeded", "Consul accepts it", {}],
  [
    "unknown",
    "a proxy responds with an error",
    { fault: { kind: "answer-after-upload", status: 504, text: "" } },
  ],
  ["unknown", "the response is lost", { fault: { kind: "cut-request", when: "after-body" } }],
  ["cancelled", "the user cancels while it is opened", { isCancelled: true }],
  ["failed", "the database can't record the first byte", { isUnrecorded: true }],
])("sending an archive ends as %s if %s", async (state, _, { fault, isCancelled, isUnrecorded }) => {
  const archive = sourceOf(await fetchArchive(consul.target()));
  const { connection, proxy } = await consul.behindProxy();
  if (fault) await proxy.use(fault, { method: "PUT" });
  const cancelling = new AbortController();
  let isRecorded = false;
  const outcome = await sendArchive({
    ...connection,
    archive: {
      ...archive,
      open() {
        if (isCancelled) cancelling.abort();
        return archive.open();
      },
    },
    signal: cancelling.signal,
    idleTimeoutMs: minuteMs,
    answerTimeoutMs: minuteMs,
    async beforeFirstByte() {
      if (isUnrecorded) throw new Error("The disk is full.");
      isRecorded = true;
    },
    onBytes: () => {},
    onAllSent: () => {},
  });
  expect(outcome.state).toBe(state);
  expect(isRecorded).toBe(!isCancelled && !isUnrecorded);
  expect(proxy.requests.some(({ requestBodyBytes }) => requestBodyBytes > 0)).toBe(isRecorded);
});

it.each([
  ["the end of the file", 0],
  ["a further part", 100],
])("reports no progress after its outcome if a slow disk only then returns %s", async (_, lateBytes) => {
  const bytes = await fetchArchive(consul.target());
  const { connection, proxy } = await consul.behindProxy();
  await proxy.use({ kind: "cut-request", when: { afterBytes: 100 } }, { method: "PUT" });
  const file = new Readable({ read() {} });
  file.push(bytes.subarray(0, bytes.length - lateBytes));
  const progress: string[] = [];
  const outcome = await sendArchive({
    ...connection,
    archive: { ...sourceOf(bytes), open: async () => file },
    signal: new AbortController().signal,
    idleTimeoutMs: minuteMs,
    answerTimeoutMs: minuteMs,
    beforeFirstByte: async () => {},
    onBytes: () => progress.push("bytes"),
    onAllSent: () => progress.push("all"),
  });
  expect(outcome).toMatchObject({ state: "unknown", isAllSent: lateBytes === 0 });
  file.push(bytes.subarray(bytes.length - lateBytes));
  file.push(null);
  await new Promise((resolve) => file.once("close", resolve));
  await nextTurn();
  expect(progress).toEqual(["bytes"]);
});
