import { expect, it } from "vitest";
import { findDeniedResources } from "./readable-resources.ts";

it.each([
  ['acl = "write"\nkey_prefix "" { policy = "read" }', []],
  ['operator = "deny" session_prefix "" { policy = "deny" } # key "a" { policy = "deny" }', []],
  ['acl = "write"\r\nkey_prefix "http://a/#}" {\r\n policy = "Deny" }', ["key"]],
  ['/* { */ service "web" { policy = "read", intentions = "deny" }', ["service", "intention"]],
  ['{"acl": "write", "node": {"a": {"policy": "read"}}, "query": [{"b": [{"policy": "deny"}]}]}', ["query"]],
  ['namespace "a" { key "b" { policy = "deny" } }', ["acl", "intention", "key", "node", "query", "service"]],
])("finds what %j denies", (rules, denied) => {
  expect(findDeniedResources(rules)).toEqual(denied);
});
