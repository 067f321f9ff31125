import { describe, expect, it } from "vitest";
import { checkResult, warning, wasAccepted } from "./line.ts";

const words = { detail: "", todo: "", accept: "" };
const unhealthy = (title: string, extent: number) =>
  warning("servers", title, { reason: "unhealthy", extent, ...words });
const accepted = unhealthy("1 of 5 servers unhealthy", -1);

describe("a warning right before a restore", () => {
  it("is known if the same one was accepted, even if its numbers changed", () => {
    expect(wasAccepted(unhealthy("1 of 4 servers unhealthy", -1), [accepted])).toBe(true);
  });
  it("is known where it was worse, and new where it is more than was ticked", () => {
    const worse = unhealthy("2 of 5 servers unhealthy", 0);
    expect(wasAccepted(accepted, [worse])).toBe(true);
    expect(wasAccepted(worse, [accepted])).toBe(false);
  });
  it("is new for another reason under the same name, and under another name for the same reason", () => {
    const notKnown = warning("servers", accepted.title, { reason: "unknown", ...words });
    expect(wasAccepted(notKnown, [accepted])).toBe(false);
    expect(wasAccepted(accepted, [notKnown])).toBe(false);
    const other = warning("version", accepted.title, { reason: "unhealthy", extent: -1, ...words });
    expect(wasAccepted(accepted, [other])).toBe(false);
  });
  it("is new where that line passed or blocked", () => {
    expect(wasAccepted(accepted, [{ ...accepted, result: "pass" }])).toBe(false);
    expect(wasAccepted(accepted, [{ ...accepted, result: "block" }])).toBe(false);
  });
  it("is compared by its title with a row from before there were reasons", () => {
    const { reason: _, extent: __, ...old } = accepted;
    const [stored = accepted] = checkResult.array().parse([old]);
    expect(stored.reason).toBeNull();
    expect(wasAccepted(accepted, [stored])).toBe(true);
    expect(wasAccepted(unhealthy("2 of 5 servers unhealthy", 0), [stored])).toBe(false);
  });
});
