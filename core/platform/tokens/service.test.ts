import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import type { Grant } from "#core/kernel/operations/permission.ts";
import { createTokenService } from "./service.ts";
import type { TokenRow, TokenStore } from "./store.ts";

const text = "skt_of-a-test";
const administrator: Grant = { role: "administrator", clusterId: null, datacenter: null };
const viewer: Grant = { ...administrator, role: "viewer" };
const row: TokenRow = {
  id: "k-1",
  name: "ci",
  prefix: "skt_of-a-t",
  hash: createHash("sha256").update(text).digest("hex"),
  grantsJson: JSON.stringify([administrator]),
  makerId: "u-ada",
  makerName: "ada",
  createdAt: new Date(0),
  expiresAt: null,
  lastUsedAt: null,
  lastUsedBy: null,
  revokedAt: null,
  unservedAt: null,
  unservedRequest: null,
};

/** @param answers the creator's roles for each request */
function tokensOf(
  makerId: string | null,
  answers: (readonly Grant[] | null)[],
  more: Partial<TokenRow> = {},
) {
  const store = { findByHash: async () => ({ ...row, makerId, ...more }), recordUse: async () => row };
  return createTokenService({
    store: store as unknown as TokenStore,
    clock: { nowMs: () => 1, monotonicMs: () => 1 },
    readUserGrants: async () => answers.shift() ?? null,
  });
}
const callerOf = (makerId: string | null, ...answers: (readonly Grant[] | null)[]) =>
  tokensOf(makerId, answers).authenticate(text, "10.0.0.1");

it("a token never has more permissions than its creator, even if the creator is removed during the check", async () => {
  expect(await callerOf("u-ada", [viewer], [viewer])).toMatchObject({ within: [viewer] });
  expect(await callerOf("u-ada", null)).toBeNull();
  const inBetween = await callerOf("u-ada", [viewer], null);
  expect(inBetween === null || inBetween.within).toEqual([viewer]);
});

it("a token from the command line has no creator who could limit it", async () => {
  expect(await callerOf(null)).not.toHaveProperty("within");
});

it.each(["{", "{}", '[{"role":"administrator","clusterId":null,"datacenter":"dc1"}]'])(
  "a token with damaged data has no permissions: %s",
  async (grantsJson) => {
    const caller = await tokensOf(null, [], { grantsJson }).authenticate(text, "10.0.0.1");
    expect(caller).toMatchObject({ role: "none", grants: [] });
  },
);
