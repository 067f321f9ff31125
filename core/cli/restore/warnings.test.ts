import { expect, it } from "vitest";
import { checkReplicatedRecords, checkServerHealth } from "#core/restore/full/preflight/index.ts";
import {
  createUnacceptedWarningsError,
  findWarningsToAccept,
  formatRestoreWarning,
  selectPreflightWarnings,
} from "./warnings.ts";

const primary = { datacenter: "dc1", acls: "tokens", isReplicating: true } as const;
const lines = [
  checkServerHealth({ serversHealthy: 3, serversTotal: 3 }),
  checkReplicatedRecords("dc2", primary, 2),
];
const warnings = selectPreflightWarnings({ lines, hasTokenAfter: false });

it("doesn't advise --token-after if the archive has that token", () => {
  const tokenLines = lines.map((line) => ({ ...line, name: "token" as const }));
  const [warning] = selectPreflightWarnings({ lines: tokenLines, hasTokenAfter: true });
  expect(warning?.todo).toContain("FILE has the token");
});

it("names the datacenter that the ACLs belong to, and leaves out the checks that pass", () => {
  expect(warnings.map(formatRestoreWarning)).toEqual([
    expect.stringMatching(
      /^ACLs and config entries belong to dc1: .* Restart the leader of dc2 after the restore\.$/,
    ),
  ]);
});

it.each([
  ["it isn't accepted", false, { isStrict: false, accepted: ["age"] }, 1],
  ["it is accepted", false, { isStrict: false, accepted: ["primary"] }, 0],
  ["the restore is a rollback", true, { isStrict: false, accepted: [] }, 0],
  ["that rollback is strict", true, { isStrict: true, accepted: [] }, 1],
])("decides whether a warning stops the command if %s", (_, isRollback, options, count) => {
  const facts = { lines, isTargetEmpty: false, hasTokenAfter: false, isRollback };
  expect(findWarningsToAccept(facts, options)).toHaveLength(count);
});

it("a refusal has the whole flag, with the names that were already given", () => {
  const { userMessage } = createUnacceptedWarningsError(lines.slice(1), { accepted: ["age"] });
  expect(userMessage).toContain("use --accept age,primary in");
});
