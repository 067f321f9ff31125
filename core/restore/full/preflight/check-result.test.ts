import { describe, expect, it } from "vitest";
import { createPreflightWarning, preflightCheckResult, wasAccepted } from "./check-result.ts";

const words = { detail: "", todo: "", accept: "" };
const unhealthy = (title: string, extent: number) =>
  createPreflightWarning("servers", title, { reason: "unhealthy", extent, ...words });
const accepted = unhealthy("1 of 5 servers unhealthy", -1);

describe("a warning right before a restore", () => {
  it("counts as accepted if the same one was, even if its numbers changed", () => {
    expect(wasAccepted(unhealthy("1 of 4 servers unhealthy", -1), [accepted])).toBe(true);
  });
  it("counts as accepted if a worse one was, but not if it has become worse", () => {
    const worse = unhealthy("2 of 5 servers unhealthy", 0);
    expect(wasAccepted(accepted, [worse])).toBe(true);
    expect(wasAccepted(worse, [accepted])).toBe(false);
  });
  it("isn't accepted if its check or its reason differs", () => {
    const notKnown = createPreflightWarning("servers", accepted.title, { reason: "unknown", ...words });
    expect(wasAccepted(notKnown, [accepted])).toBe(false);
    expect(wasAccepted(accepted, [notKnown])).toBe(false);
    const other = createPreflightWarning("version", accepted.title, {
      reason: "unhealthy",
      extent: -1,
      ...words,
    });
    expect(wasAccepted(accepted, [other])).toBe(false);
  });
  it("isn't accepted if that check passed or was a blocker in the preflight", () => {
    expect(wasAccepted(accepted, [{ ...accepted, result: "pass" }])).toBe(false);
    expect(wasAccepted(accepted, [{ ...accepted, result: "block" }])).toBe(false);
  });
  it("is compared by its title if the stored preflight has no reasons", () => {
    const { reason: _, extent: __, ...old } = accepted;
    const [stored = accepted] = preflightCheckResult.array().parse([old]);
    expect(stored.reason).toBeNull();
    expect(wasAccepted(accepted, [stored])).toBe(true);
    expect(wasAccepted(unhealthy("2 of 5 servers unhealthy", 0), [stored])).toBe(false);
  });
});
