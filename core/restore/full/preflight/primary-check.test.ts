import { expect, it } from "vitest";
import { checkReplicatedRecords } from "./primary-check.ts";

const primary = { datacenter: "dc1", acls: "tokens", isReplicating: true } as const;

it.each([
  ["nothing differs", primary, 0, "pass", null],
  ["some differ", primary, 3, "warning", "differs"],
  ["it isn't known how many differ", primary, null, "warning", "differs"],
  ["replication is failing", { ...primary, isReplicating: false }, 3, "warning", "failing"],
  ["replication is failing and nothing differs", { ...primary, isReplicating: false }, 0, "pass", null],
] as const)(
  "decides whether to warn about replicated records if %s",
  (_name, from, differing, result, reason) => {
    expect(checkReplicatedRecords("dc2", from, differing)).toMatchObject({ name: "primary", result, reason });
  },
);

it("doesn't mention tokens if the primary datacenter doesn't replicate them", () => {
  expect(checkReplicatedRecords("dc2", { ...primary, acls: "none" }, 1)).toMatchObject({
    title: "Config entries belong to dc1",
    detail: expect.not.stringContaining("tokens"),
    accept: "dc2 may use outdated config entries for a while",
  });
});
