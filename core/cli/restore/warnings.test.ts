import { expect, it } from "vitest";
import { warningsOf } from "./warnings.ts";

const file = {
  datacenter: "dc2",
  versions: ["1.8.7"],
  edition: "community",
  hasAclTokens: false,
  vaults: [],
} as const;
const target = { datacenter: "dc2", version: "1.8.7" };

it("names the datacenter that the ACLs belong to", () => {
  const primary = { datacenter: "dc1", acls: "tokens", isReplicating: true } as const;
  expect(warningsOf(file, { ...target, primary }, [])).toEqual([
    "ACLs and config entries belong to dc1, and the file may have outdated ones. Restart the leader of dc2 after the restore.",
  ]);
  expect(warningsOf(file, { ...target, primary: null }, [])).toEqual([]);
});

it("names Vault's storage and says what to do", () => {
  expect(warningsOf({ ...file, vaults: ["secrets/vault/"] }, { ...target, primary: null }, [])).toEqual([
    expect.stringMatching(/Under secrets\/vault\/\..* Seal or stop Vault before the restore/),
  ]);
});
