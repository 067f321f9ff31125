import { expect, it, onTestFinished } from "vitest";
import type { Fault } from "#testing/faults/fault-types.ts";
import { connectTo, prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { findWriteRestriction } from "./write-restriction.ts";

const consul = prepareConsul();
const answer = (status: number, text: string): Fault => ({ kind: "answer-at-once", status, text });
const restricted = answer(403, "Access is restricted");

it.each<[string, boolean, Fault | null | "down", Fault | null]>([
  ["Consul restricts writes", true, restricted, null],
  ["only the address that isn't used restricts them", false, null, restricted],
  ["that address is used, because the first one is down", true, "down", restricted],
  ["a gateway refuses in similar words", false, answer(403, "Access is restricted to snapshots"), null],
  ["a gateway has the same words with another status", false, answer(401, "Access is restricted"), null],
  ["the response is lost", false, { kind: "cut-request", when: "before-body" }, restricted],
])("if %s, a restore is stopped: %s", async (_, isStopped, firstFault, secondFault) => {
  const [{ proxy: first }, { proxy: second }] = [await consul.behindProxy(), await consul.behindProxy()];
  if (firstFault === "down") await first.stop();
  else if (firstFault !== null) await first.use(firstFault);
  if (secondFault !== null) await second.use(secondFault);
  const client = connectTo(first.address, second.address);
  onTestFinished(() => client.close());
  expect((await findWriteRestriction(client, consul.connection())) !== null).toBe(isStopped);
});
