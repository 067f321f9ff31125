import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { tokenCommands } from "./token-commands.ts";

it("the form offers the commands of the manual, which another test runs against Consul", () => {
  expect(readFileSync("docs/consul-token.md", "utf8").replace("umask 077\n", "")).toContain(tokenCommands);
});
