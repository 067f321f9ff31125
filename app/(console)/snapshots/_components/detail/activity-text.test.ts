import { describe, expect, it } from "vitest";
import { type ActivityEvent, auditOutcomes } from "#core/platform/audit/contract.ts";
import { toActivityLine } from "./activity-text.ts";

const id = "s-7f3k2m9q";
const event: ActivityEvent = {
  entry: 7,
  at: "2026-07-23T03:14:02.000Z",
  action: "snapshot.download",
  outcome: "ok",
  actorName: "ops-second",
  actorKind: "person",
  detail: "209.9 MB",
  target: `dc1, ${id}`,
  reallyOf: null,
  requestId: "req-5c1e90",
  address: "10.44.2.17",
};
const words = (change: Partial<ActivityEvent>) => {
  const line = toActivityLine({ ...event, ...change }, id);
  return [line.words, line.about, line.more].filter((part) => part !== null).join(" | ");
};

describe("an event in a snapshot's history", () => {
  it("names the action and its object", () => {
    expect(words({})).toBe("Downloaded | 209.9 MB");
    expect(words({ action: "restore.run", target: `dc1 in prod-us from ${id}` })).toBe("Restored to dc1");
    expect(words({ action: "snapshot.compare", target: `${id} and s-5c8r1v0e`, detail: "2 added" })).toBe(
      "Compared | with s-5c8r1v0e | 2 added",
    );
    expect(words({ action: "snapshot.compare", target: `dc2 now and ${id}`, detail: null })).toBe(
      "Compared | with dc2 now",
    );
    expect(words({ action: "snapshot.pin", detail: "unpinned" })).toBe("Unpinned");
    expect(words({ action: "snapshot.pin", detail: "pinned" })).toBe("Pinned");
    expect(words({ action: "odd.act" })).toBe("odd.act");
  });

  it("shows the results of drills and the targets of partial restores", () => {
    const drill = { action: "snapshot.drill", target: `dc1, ${id}`, detail: "All of it." } as const;
    expect(words(drill)).toBe("Drill passed, | run | All of it.");
    expect(toActivityLine({ ...event, ...drill }, id).tone).toBe("good");
    expect(words({ ...drill, outcome: "failed" })).toBe("Drill failed");
    const part = { target: `part of ${id} into dc1 in prod-us`, detail: "3 of 3 restored." };
    expect(words({ ...part, action: "recovery.apply" })).toBe(
      "Selected items restored | into dc1 | 3 of 3 restored.",
    );
    expect(words({ ...part, action: "recovery.undo", outcome: "unknown" })).toBe(
      "Undoing the partial restore into dc1, outcome unknown",
    );
    const asked = { target: `dc1 in prod-us from ${id}`, detail: null };
    expect(words({ ...asked, action: "restore.approve" })).toBe("Restore approved | for dc1");
  });

  it("names an attempt with its details", () => {
    const target = `dc1 in prod-us from ${id}`;
    expect(words({ action: "restore.run", target, outcome: "failed" })).toBe("Restore to dc1 failed");
    expect(words({ action: "restore.run", target, outcome: "unknown" })).toBe(
      "Restore to dc1, outcome unknown",
    );
  });

  it("doesn't use the words for success with any other outcome", () => {
    for (const action of [
      "snapshot.download",
      "restore.run",
      "snapshot.delete",
      "secret.reveal",
      "snapshot.drill",
      "recovery.apply",
      "recovery.undo",
      "restore.approve",
    ]) {
      const done = words({ action, detail: null });
      for (const outcome of auditOutcomes.filter((candidate) => candidate !== "ok")) {
        expect(words({ action, outcome, detail: null }), `${action} ${outcome}`).not.toContain(done);
      }
    }
  });

  it("says why it was refused or failed, and nothing where it went well", () => {
    expect(toActivityLine({ ...event, outcome: "failed", detail: "The connection was lost." }, id).why).toBe(
      "The connection was lost.",
    );
    expect(toActivityLine(event, id).why).toBeNull();
  });

  it("has the colour of its outcome", () => {
    const tones = auditOutcomes.map((outcome) => toActivityLine({ ...event, outcome }, id).tone);
    expect(tones).toEqual(["idle", "idle", "warn", "bad", "warn"]);
    expect(toActivityLine({ ...event, action: "snapshot.verify" }, id).tone).toBe("good");
  });

  it("includes the address if data left Snapkeep or a request was denied", () => {
    expect(toActivityLine(event, id).address).toBe("10.44.2.17");
    expect(toActivityLine({ ...event, action: "snapshot.pin" }, id).address).toBeNull();
    expect(toActivityLine({ ...event, action: "snapshot.pin", outcome: "denied" }, id).address).toBe(
      "10.44.2.17",
    );
  });
});
