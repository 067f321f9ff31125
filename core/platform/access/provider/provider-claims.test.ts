import { describe, expect, it } from "vitest";
import { describeReceivedGroups, extractGroups, isAllowedDomain } from "./provider-claims.ts";

it.each([
  [{}, "was missing."],
  [{ groups: [] }, "had no groups."],
  [{ groups: ["/team-orders", "a\nb"] }, 'had "/team-orders", "a b".'],
  [{ groups: Array(200).fill("x".repeat(5_000)) }, '…" and 190 more.'],
])("a refused sign-in records the groups that arrived: %#", (claims, text) => {
  expect(describeReceivedGroups(claims, "groups")).toContain(text);
});

describe("an allowed e-mail domain", () => {
  const allows = (email: unknown, verified: unknown = true, trustEmail = false) =>
    isAllowedDomain({ email, email_verified: verified }, { allowedDomains: ["example.com"], trustEmail });

  it("matches a verified address", () => {
    expect(allows("ada@example.com")).toBe(true);
    expect(allows("ada@EXAMPLE.com", "true")).toBe(true);
    expect(allows("ada@example.com", false)).toBe(false);
    expect(allows("ada@example.com", 1)).toBe(false);
  });

  it("matches an address without email_verified only if trustEmail is set", () => {
    const silent = (trustEmail: boolean, email = "ada@example.com") =>
      isAllowedDomain({ email }, { allowedDomains: ["example.com"], trustEmail });
    expect([silent(false), silent(true), silent(true, "ada@evil.example")]).toEqual([false, true, false]);
    for (const said of [false, null, 1, "", "no"])
      expect(allows("ada@example.com", said, true), String(said)).toBe(false);
  });

  it.each([
    "mallory@evil.example@example.com",
    '"mallory@evil.example"@example.com',
    "mallory@evil.example\n@example.com",
    "mallory@evil.example @example.com",
    "mallory@sub.example.com",
    "mallory@example.com.evil.example",
    "@example.com",
    "example.com",
    ["ada@example.com"],
    null,
  ])("doesn't match %j", (email) => {
    expect(allows(email)).toBe(false);
  });
});

it("groups of odd types grant nothing", () => {
  for (const groups of [null, 7, { sre: true }, [["sre"]], [{ name: "sre" }], true])
    expect(extractGroups({ groups }, "groups")).toEqual([]);
  expect(extractGroups({}, "constructor")).toEqual([]);
  expect(extractGroups({ realm_access: { roles: ["sre", 1] } }, "realm_access.roles")).toEqual(["sre"]);
});
