import { describe, expect, it } from "vitest";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import { buildCurlExample, isExpiringSoon } from "./token-text.ts";

const now = Date.parse("2026-07-23T00:00:00Z");

function token(overrides: Partial<TokenView>): TokenView {
  return {
    id: "t-1",
    name: "ci",
    prefix: "skt_Ab3dE6",
    grants: [],
    makerId: "u-1",
    makerName: "sam",
    createdAt: "2026-07-01T00:00:00Z",
    expiresAt: null,
    lastUsedAt: null,
    lastUsedBy: null,
    revokedAt: null,
    unserved: null,
    state: "active",
    ...overrides,
  };
}

describe("isExpiringSoon", () => {
  it("is true two weeks before a token expires, unless it never expires or is revoked", () => {
    expect(isExpiringSoon(token({ expiresAt: "2026-08-05T00:00:00Z" }), now)).toBe(true);
    expect(isExpiringSoon(token({ expiresAt: "2026-08-07T00:00:00Z" }), now)).toBe(false);
    expect(isExpiringSoon(token({ expiresAt: null }), now)).toBe(false);
    expect(isExpiringSoon(token({ expiresAt: "2026-07-24T00:00:00Z", state: "revoked" }), now)).toBe(false);
  });
});

describe("buildCurlExample", () => {
  it("never contains the token, which would stay in the shell's history", () => {
    expect(buildCurlExample("https://keep.example")).toContain("$SNAPKEEP_TOKEN");
    expect(buildCurlExample("https://keep.example")).not.toContain("skt_");
  });
});
