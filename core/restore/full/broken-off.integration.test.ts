import { randomUUID } from "node:crypto";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { systemClock } from "#core/kernel/time/clock.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { fetchArchive } from "#testing/consul-http.ts";
import { hideTable, refuseWrites } from "#testing/faults/refuse-writes.ts";
import { openRestoreFixture, type RestoreFixture } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { RestoreDetail } from "./contract.ts";

// The database can't be written during a restore. Without a restart of Snapkeep, every row still gets its result.

let fixture: RestoreFixture;
/** The offset of the monotonic clock. */
let skewMs = 0;
let allow: () => Promise<void> = async () => undefined;

beforeAll(async () => {
  const clock = { ...systemClock, monotonicMs: () => systemClock.monotonicMs() + skewMs };
  fixture = await openRestoreFixture(async () => undefined, { clock });
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());
afterEach(async () => {
  await allow();
  allow = async () => undefined;
  fixture.hooks.beforeOpen = async () => undefined;
});

const put = { method: "PUT", path: "/v1/snapshot" };
const get = { method: "GET", path: "/v1/snapshot" };
const dc1 = () => fixture.consul.primary.target();
const cancel = (id: string) => fixture.snapkeep().execute("restores.cancel", { id });
const finishWatch = (id: string) => fixture.snapkeep().execute("restores.finishWatch", { id });

async function refuse(act: "INSERT" | "UPDATE", table: string, when?: string): Promise<void> {
  allow = await refuseWrites(fixture.snapkeep().dataFolder, {
    act,
    table,
    ...(when === undefined ? {} : { when }),
  });
}

/** Waits until the log contains this message for a restore a number of times. */
const logged = (id: string, message: string, times = 1) =>
  waitFor(`the log to say "${message}"`, async () => {
    const lines = fixture.snapkeep().logLines.filter((line) => line.includes(message) && line.includes(id));
    return lines.length >= times ? true : null;
  });
const tryingAgain = "could not be saved; retrying";
const stepsOf = (row: RestoreDetail) => row.steps.map(({ step, state }) => `${step} ${state}`);

describe("while the row can't be written", () => {
  it("an answer of 200 is not lost, and the restore ends as soon as it can", async () => {
    await fixture.mark("before-the-200");
    const input = await fixture.input();
    await refuse("UPDATE", "Restore", "NEW.phase = 'comparing'");
    const id = await fixture.begin(input);
    await logged(id, tryingAgain, 2);
    expect(await fixture.read(id)).toMatchObject({
      state: "running",
      consulStatus: null,
      cancellable: false,
    });
    expect(await refusal(cancel(id))).toMatch(/^conflict: Data has already been sent/);
    await allow();
    const row = await fixture.ended(id);
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot", consulStatus: 200 });
    expect(row.outcomeText).toMatch(/^Consul responded with 200, and a new snapshot/);
    expect((await fixture.auditOf(row)).at(-1)).toBe("restore.run ok");
    expect(await fixture.markIn("before-the-200")).toBeNull();
    expect(await refusal(fixture.input())).toBe("ok");
  });

  it("the comparison, the result and the end of monitoring are written as soon as possible", async () => {
    const input = await fixture.input();
    await refuse("UPDATE", "Restore", "NEW.verdict IS NOT NULL AND OLD.verdict IS NULL");
    const id = await fixture.begin(input);
    await logged(id, tryingAgain);
    // Without an overlap, a retry between the two refusals could end the restore.
    const allowVerdict = allow;
    await refuse("UPDATE", "Restore", "NEW.state = 'succeeded' AND OLD.state = 'running'");
    await allowVerdict();
    await logged(id, tryingAgain, 3);
    expect(await fixture.read(id)).toMatchObject({ state: "running", phase: "comparing" });
    await allow();
    expect(await fixture.ended(id)).toMatchObject({ state: "succeeded", phase: "watching" });
    await refuse("UPDATE", "Restore", "NEW.phase = 'done'");
    const finished = finishWatch(id);
    const before = fixture.snapkeep().logLines.length;
    await waitFor("the end of the watch to be refused", async () =>
      fixture
        .snapkeep()
        .logLines.slice(before)
        .some((line) => line.includes(tryingAgain))
        ? true
        : null,
    );
    await allow();
    await finished;
    expect(await fixture.read(id)).toMatchObject({ state: "succeeded", phase: "done" });
  });

  it("no data is sent to Consul, and the restore doesn't claim it was", async () => {
    await fixture.mark("kept");
    const input = await fixture.input();
    await refuse("UPDATE", "Restore", "NEW.firstByteSentAt IS NOT NULL AND OLD.firstByteSentAt IS NULL");
    const row = await fixture.ended(await fixture.begin(input));
    expect(row).toMatchObject({ state: "failed", bytesSent: 0, consulStatus: null, verdict: null });
    expect(row.outcomeText).toBe("Snapkeep can't write to its database. Nothing was sent to Consul.");
    expect(stepsOf(row)).toContain("sent failed");
    expect(fixture.putRequests().reduce((sum, { requestBodyBytes }) => sum + requestBodyBytes, 0)).toBe(0);
    expect(await fixture.markIn("kept")).toBe("after the snapshot");
  });

  it("a cancelled restore also ends only once that can be saved", async () => {
    const input = await fixture.input();
    const { held, release } = holdOpening();
    const id = await fixture.begin(input);
    await held;
    await refuse("UPDATE", "Restore", "NEW.state = 'cancelled'");
    const cancelled = cancel(id);
    release();
    await logged(id, tryingAgain, 2);
    expect(await fixture.read(id)).toMatchObject({ state: "running" });
    await allow();
    await cancelled;
    expect(await fixture.read(id)).toMatchObject({
      state: "cancelled",
      outcomeText: "Cancelled by ada. Nothing was sent to Consul.",
    });
  });

  it("a stop does not wait for it, and the next start says how it ended", async () => {
    const input = await fixture.input();
    const { held, release } = holdOpening();
    const id = await fixture.begin(input);
    await held;
    await refuse("UPDATE", "Restore", "NEW.state = 'cancelled'");
    const again = fixture.startAgain(() => allow());
    release();
    await again;
    expect(await fixture.read(id)).toMatchObject({
      state: "failed",
      outcomeText: "Snapkeep stopped before anything was sent to Consul. Nothing was replaced.",
    });
  });
});

/** Blocks the next reader of the archive. */
function holdOpening() {
  let release: () => void = () => undefined;
  let arrive: () => void = () => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const held = new Promise<void>((resolve) => {
    arrive = resolve;
  });
  fixture.hooks.beforeOpen = async () => {
    arrive();
    await released;
  };
  return { held, release };
}

describe("steps and lines that can't be written", () => {
  it.each(["INSERT", "UPDATE"] as const)(
    "change nothing (%s), and are saved in order once the database works again",
    async (act) => {
      const input = await fixture.input();
      await refuse(act, "RestoreEvent");
      const row = await fixture.ended(await fixture.begin(input));
      expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot", consulStatus: 200 });
      expect(row.outcomeText).toMatch(/^Consul responded with 200, and /);
      expect(stepsOf(row).filter((step) => !step.endsWith("running"))).toEqual([]);
      await allow();
      await finishWatch(row.id);
      const after = await fixture.read(row.id);
      expect(stepsOf(after)).toEqual([
        "preflight done",
        "safety done",
        "sent done",
        "applied done",
        "leader done",
        "compared done",
        "watch done",
      ]);
      expect(after.steps.at(-1)?.text).toMatch(/ Ended manually\.$/);
      expect(after.log[0]?.text).toBe("Consul responded with 200.");
    },
  );
});

describe("a restore that an internal error has interrupted", () => {
  it("is resumed in this process, with the tokens that were entered for it", async () => {
    await fixture.mark("before-the-fault");
    const token = fixture.consul.managementToken ?? "";
    const cluster = {
      name: `without-a-token-${randomUUID()}`,
      addresses: [fixture.proxy.address],
      token: "",
    };
    const { id: clusterId } = await fixture.snapkeep().execute("clusters.create", cluster);
    const input = await fixture.input({ clusterId, token });
    const held = await fixture.proxy.hold("answer", put);
    const id = await fixture.begin({ ...input, tokenAfter: token });
    await held.reached;
    allow = await hideTable(fixture.snapkeep().dataFolder, "Snapshot");
    held.release();
    await logged(id, "restore interrupted; resuming", 2);
    await allow();
    const row = await fixture.ended(id);
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot", consulStatus: 200 });
    expect(row.log.map(({ text }) => text)).toContain("interrupted: internal error, comparing the data");
    expect(await fixture.auditOf(row)).toEqual([
      "restore.run intent",
      "snapshot.take intent",
      "snapshot.take ok",
      "restore.send ok",
      "restore.run ok",
    ]);
    expect(await fixture.markIn("before-the-fault")).toBeNull();
  });
});

describe("a Consul that accepts the request and never responds", () => {
  it("only blocks other restores until the comparison times out", async () => {
    const input = await fixture.inputWithoutSafety();
    await fixture.proxy.use({ kind: "delay-first-byte", delayMs: 3_600_000 }, get);
    const id = await fixture.begin(input);
    const seen = fixture.proxy.requests.length;
    await waitFor("the look to hang", async () =>
      fixture.proxy.requests
        .slice(seen)
        .some(({ method, url }) => method === "GET" && url.startsWith("/v1/snapshot"))
        ? true
        : null,
    );
    skewMs += 11 * 60_000;
    const row = await fixture.ended(id);
    expect(row).toMatchObject({ state: "unknown", consulStatus: 200, verdict: null, canCheckAgain: true });
    expect(row.outcomeText).toBe(
      "Consul responded with 200, but dc1 could not be compared with the snapshot: The comparison timed out before Consul sent a complete response. Compare again as soon as Consul responds.",
    );
    expect(stepsOf(row)).toContain("watch skipped");
    await fixture.proxy.clear();
    expect((await fixture.preflight()).lines.filter(({ result }) => result === "block")).toEqual([]);
  });
});

describe("the steps token and watch", () => {
  const newToken = (name: string) => createToken(dc1(), name, 'acl = "write"\noperator = "read"');
  const textOf = (row: RestoreDetail, step: string) => row.steps.find((each) => each.step === step)?.text;

  it("show the missing token and the one used, and that monitoring runs once", async () => {
    const input = await fixture.input({ token: await newToken("of-later") });
    const { id } = await fixture.restore({ ...input, tokenAfter: fixture.consul.managementToken ?? "" });
    const row = await waitFor("monitoring to begin", async () => {
      const found = await fixture.read(id);
      return found.steps.some(({ step }) => step === "watch") ? found : null;
    });
    expect(row).toMatchObject({ state: "succeeded", phase: "watching" });
    expect(stepsOf(row).slice(-3)).toEqual(["compared done", "token done", "watch running"]);
    expect(textOf(row, "token")).toMatch(
      /^Accessor \w{4}…\w{4} no longer exists\. Snapkeep used the token entered for this restore: accessor \w{4}…\w{4}\.$/,
    );
    await fixture.startAgain(undefined, { SNAPKEEP_RESTORE_WATCH_MS: "8000" });
    const after = await waitFor("the watch to end", async () => {
      const found = await fixture.read(row.id);
      return found.phase === "done" ? found : null;
    });
    expect(stepsOf(after).filter((step) => step.startsWith("watch"))).toEqual(["watch done"]);
    expect(textOf(after, "watch")).toMatch(/^\d+ s: \d+ of \d+ checks passing, .*, leader \S+\.$/);
  });

  it("say that no token works any more", async () => {
    const cluster = { name: `has-no-token-${randomUUID()}`, addresses: [fixture.proxy.address], token: "" };
    const { id: clusterId } = await fixture.snapkeep().execute("clusters.create", cluster);
    // An uploaded archive, so that Snapkeep has no token of its own in it.
    const dc = { clusterId, datacenter: "dc1" };
    const snapshotId = await uploadArchive(fixture.snapkeep(), await fetchArchive(dc1()), dc);
    await fixture.snapkeep().waitForSnapshot(snapshotId);
    const input = await fixture.input({ clusterId, snapshotId, token: await newToken("the-only-one") });
    const id = await fixture.begin(input);
    await waitFor("the look to be denied", async () => {
      const { log } = await fixture.read(id);
      return log.some(({ text }) => /denied|not found/i.test(text)) ? true : null;
    });
    skewMs += 60_000;
    const row = await fixture.ended(id);
    expect(row).toMatchObject({ state: "unknown", consulStatus: 200 });
    expect(stepsOf(row).slice(-3)).toEqual(["compared done", "token failed", "watch skipped"]);
    expect(textOf(row, "token")).toMatch(/^Consul rejects every token that Snapkeep has: /);
  });
});
