// `testing/data/load-cases.ts` has a case for each rule. These rows cover the other places where a rule applies.
import { expect, it } from "vitest";
import { encodeMsgpack, type MsgpackValue, type TestRecord } from "#testing/data/archive-writer.ts";
import { decodeStateRecord, isKvRecord } from "../records/record-decoder.ts";
import { createLoadCheck } from "./load-check.ts";
import type { LoadRuleName } from "./rules.ts";

type RecordChange = Record<string, MsgpackValue>;
const id = "5e1f0000-1111-2222-3333-444455556666";
const key = (Session: string) => ({ type: 2, value: { Key: "a", Session } });
const session = (change: RecordChange) => ({ type: 3, value: { ID: id, Node: "a", ...change } });
const tokenWithRole = (ID: string) => ({
  type: 17,
  value: { AccessorID: id, SecretID: id, Roles: [{ ID }] },
});
const checkOfPeer = (PeerName: string) => ({
  type: 0,
  value: { Node: "a", PeerName: "east", Check: { Node: "a", CheckID: "alive", PeerName } },
});
const service = (Meta: RecordChange, Kind = "") => ({
  type: 0,
  value: { Node: "a", Service: { ID: "web", Kind, Meta } },
});
const pairs = (length: number) => Object.fromEntries(Array.from({ length }, (_, at) => [`key-${at}`, ""]));

it.each<[string, LoadRuleName | null, TestRecord]>([
  ["a locked key", null, key(id)],
  ["a key whose session is no UUID", "no-uuid", key("short")],
  ["a session with a check", null, session({ Checks: ["alive"] })],
  ["a session with an empty check", "session-check", session({ Checks: [""] })],
  ["a session with an empty node check", "session-check", session({ NodeChecks: [""] })],
  ["a session with an empty service check", "session-check", session({ ServiceChecks: [{ ID: "" }] })],
  ["a token with a role", null, tokenWithRole(id)],
  ["a token whose role is no UUID", "policy-link", tokenWithRole("readers")],
  ["a check of its node's peer", null, checkOfPeer("east")],
  ["a check of another peer", "other-peer", checkOfPeer("west")],
  ["metadata at all limits", null, service({ ...pairs(63), ["k".repeat(128)]: "v".repeat(512) })],
  ["metadata with 65 pairs", "service-meta", service(pairs(65))],
  ["metadata with a long key", "service-meta", service({ ["k".repeat(129)]: "" })],
  ["metadata with a long text", "service-meta", service({ key: "ä".repeat(257) })],
  ["metadata with a long binary value", "service-meta", service({ key: Buffer.alloc(513, 0xff) })],
  ["metadata with a dot in a key", "service-meta", service({ "a.b": "" })],
  ["a gateway with the federation key", null, service({ "consul-wan-federation": "1" }, "mesh-gateway")],
  ["another service with that key", "service-meta", service({ "consul-wan-federation": "1" })],
  ["a gateway with another reserved key", "service-meta", service({ "consul-a": "1" }, "mesh-gateway")],
])("%s breaks the rule %s", (_, rule, { type, value }) => {
  const check = createLoadCheck();
  const bytes = Buffer.concat([Buffer.from([type]), encodeMsgpack(value)]);
  const record = decodeStateRecord(bytes);
  if (isKvRecord(record)) check.kv(record);
  else check.other(record, bytes);
  expect(check.result().map((fault) => fault.rule)).toEqual(rule === null ? [] : [rule]);
});
