import path from "node:path";
import { setImmediate } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { createConflictError } from "#core/kernel/errors.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createClientDelivery } from "./delivery.ts";

const archive = Buffer.from("an archive");

it.each<[string, string, ("releaseFinalBytes" | "fail" | "endDelivery")[]]>([
  ["the archive is verified", "ok", ["releaseFinalBytes"]],
  ["it can't be stored after its verification", "ok", ["releaseFinalBytes", "fail"]],
  ["it isn't verified yet", "cancelled", []],
  ["the snapshot has failed", "conflict", ["fail"]],
  ["the snapshot failed before its verification", "conflict", ["fail", "releaseFinalBytes"]],
  ["the client has left", "cancelled", ["releaseFinalBytes", "endDelivery"]],
])("if %s, the delivery of the last bytes ends with %s", async (_, outcome, steps) => {
  const delivery = createClientDelivery();
  await delivery.sendUnstored(archive);
  for (const step of steps) await delivery[step](createConflictError("The snapshot has failed."));
  const received: Buffer[] = [];
  const receive = async () => {
    for await (const piece of delivery.readPieces()) received.push(piece);
  };
  const receiving = refusal(receive());
  await setImmediate();
  await delivery.endDelivery();
  expect(await receiving).toMatch(outcome);
  expect(received).toEqual(outcome === "ok" ? [archive] : []);
  expect(await refusal(delivery.waitUntilReceived())).toMatch(outcome === "ok" ? "ok" : "cancelled");
});

it("a client that has left gets no more data", async () => {
  const delivery = createClientDelivery();
  await delivery.endDelivery();
  expect(await refusal(delivery.sendUnstored(archive))).toMatch("cancelled");
});

it("a file that has lost bytes isn't filled up, and its delivery fails", async () => {
  const delivery = createClientDelivery();
  onTestFinished(delivery.endDelivery);
  await delivery.openGrowingFile(path.join(folderWith({ archive }), "archive"));
  delivery.setFileBytes(archive.length + 1);
  delivery.releaseFinalBytes();
  const pieces = delivery.readPieces();
  expect((await pieces.next()).value).toEqual(archive);
  expect(await refusal(pieces.next())).toContain("fewer bytes");
});
