import { expect, it } from "vitest";
import { toServers } from "#testing/data/servers.ts";
import { chooseDistrustedAddresses, keepDistrustedAddresses } from "./distrusted-addresses.ts";
import { groupAddressesByServers } from "./sides.ts";

it.each<[string, first: string, second: string, known: string, before: string[], after: string[]]>([
  ["addresses with a common server agree", "a@1 b@2", "b@2 c@3", "a@1", [], []],
  ["a rebuild disagrees with nothing", "x@9", "x@9", "a@1", [], []],
  ["nor does a single answer", "", "x@9", "a@1", [], []],
  ["the known servers win", "x@9", "a@1", "a@1", [], ["first"]],
  ["without known servers, the earlier address wins", "x@9", "a@1", "", [], ["second"]],
  ["a clone has other raft addresses", "a@1", "a@9", "a@1", [], ["second"]],
  ["raft addresses are enough", "a@1", "@9", "a@1", [], ["second"]],
  ["an address stays aside during an outage", "", "x@9", "a@1", ["second"], ["second"]],
  ["also without known servers", "", "x@9", "", ["second"], ["second"]],
  ["and while it is silent", "a@1", "", "a@1", ["second"], ["second"]],
  ["and after a rebuild of the others", "x@9", "c@3", "a@1", ["first"], ["first"]],
  ["the known servers bring it back", "", "a@1", "a@1", ["second"], []],
])("%s", (_, first, second, known, before, after) => {
  const answers = Object.entries({ first, second }).map(([address, text]) => ({
    address,
    servers: toServers(text),
  }));
  expect(chooseDistrustedAddresses(answers, toServers(known), before)).toEqual(after);
});

it.each<[string, addresses: string[], after: string[]]>([
  ["the same addresses keeps it aside", ["own", "other"], ["other"]],
  ["a replaced address keeps it aside", ["other", "new"], ["other"]],
  ["without it forgets it", ["own"], []],
  ["only that address brings it back", ["other"], []],
])("with an address aside, saving %s", (_, addresses, after) => {
  expect(keepDistrustedAddresses(["other"], addresses)).toEqual(after);
});

it.each<[string, second: string, third: string, sides: string[]]>([
  ["the same servers are one side", "b@2 c@3", "b@2 c@3", ["first", "second third"]],
  ["different servers are never saved together", "b@2", "c@3", ["first", "second", "third"]],
  ["unknown servers stay together", "", "", ["first", "second third"]],
])("of the addresses that are set aside, those with %s", (_, second, third, sides) => {
  const cluster = { addresses: ["first", "second", "third"], asideAddresses: ["second", "third"] };
  const servers = Object.entries({ first: "a@1", second, third }).map(
    ([address, text]) => [address, toServers(text)] as const,
  );
  expect(
    groupAddressesByServers(cluster, new Map(servers)).map(({ addresses }) => addresses.join(" ")),
  ).toEqual(sides);
});
