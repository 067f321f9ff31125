import { expect, it } from "vitest";
import { toServers } from "#testing/data/servers.ts";
import { haveServersChangedSinceCheck } from "./checked.ts";

const staging = { clusterId: "c-1", clusterName: "staging", datacenter: "dc1" };

it.each([
  ["the same servers", "a@1 b@2", "a@1 b@2", "x@9", false],
  ["one server is left", "a@1 b@2", "b@2 c@3", "x@9", false],
  ["new IDs at the same addresses", "a@1", "c@1", "x@9", true],
  ["the same IDs after a move", "a@1", "a@5", "a@9", false],
  ["a connected clone", "a@1", "a@9", "a@9", true],
  ["a cluster that is connected twice", "a@1", "a@1", "a@1", false],
  ["unknown checked servers", "", "x@9", "x@9", false],
  ["unknown answering servers", "a@1", "", "x@9", false],
  ["only raft addresses", "a@1", "@9", "x@9", false],
])("%s", async (_, checked, answering, ofProduction, isRefused) => {
  // The health check has already seen the answering servers.
  const listKnownServers = async () => [
    { ...staging, servers: toServers(answering) },
    { ...staging, clusterId: "c-2", servers: toServers(ofProduction) },
  ];
  const target = { ...staging, servers: toServers(checked) };
  expect(await haveServersChangedSinceCheck({ listKnownServers }, target, toServers(answering))).toBe(
    isRefused,
  );
});
