import { getEventListeners } from "node:events";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { ConsulPrimary } from "#core/engine/consul/index.ts";
import { AppError, type ErrorCode } from "#core/kernel/errors.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { TestRecord } from "#testing/data/archive-writer.ts";
import { aclToken, key, sideOf } from "#testing/data/verdict-sides.ts";
import { sleepOrThrowOnAbort } from "./retry-comparison.ts";
import { type RestoreVerificationInput, verifyRestoredData } from "./verify-restore.ts";

// The time limit of a comparison is checked at an interval.
beforeEach(() => void vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] }));
afterEach(() => void vi.useRealTimers());

const restored = [key("a", "restored", 10)];
const previous = [key("a", "previous", 15)];
const other = [key("a", "other", 12)];
const denied = "consul_denied";
const noLeader = "consul_no_leader";
const wallMs = Date.UTC(2030, 0, 1);
/** Consul needs a minute to apply a state of this size. */
const largeBytes = minuteMs * 10_000;

/** Consul's response to a request for a snapshot. A number is the time until the next response. */
type Response = TestRecord[] | ErrorCode | Error | number | "cancel";

/** Examines a datacenter that gives these responses in order. Time only passes in pauses and responses. */
async function run(
  responses: Response[],
  about: Partial<RestoreVerificationInput> = {},
  { isCancelled = false } = {},
) {
  const left = [...responses];
  const cancelling = new AbortController();
  const cancel = () => cancelling.abort(new Error("cancelled"));
  if (isCancelled) cancel();
  const seen = { pausesMs: [] as number[], said: [] as string[], tokens: [] as unknown[], files: 0 };
  let passedMs = 0;
  let taken: TestRecord[] = [];

  async function take(token: string | undefined, signal: AbortSignal): Promise<void> {
    seen.files = 1;
    signal.throwIfAborted();
    const response = left.shift() ?? "conflict";
    if (typeof response === "number" || response === "cancel") {
      if (response === "cancel") cancel();
      else passedMs += response;
      vi.advanceTimersByTime(250);
      return take(token, signal);
    }
    seen.tokens.push(token);
    if (typeof response === "string") throw new AppError(response, response);
    if (response instanceof Error) throw response;
    taken = response;
  }
  const remove = async () => {
    seen.files = 0;
  };
  const result = await verifyRestoredData(
    {
      sent: sideOf(restored),
      before: sideOf(previous),
      liveIndex: 20,
      sentIndex: 10,
      isAnswered: true,
      tokens: [undefined],
      stateBytes: 0,
      settleMs: 5_000,
      inProcess: true,
      fresh: { take, remove, open: () => sideOf(taken).open() },
      readPrimary: async () => null,
      ...about,
    },
    {
      clock: { nowMs: () => wallMs + passedMs, monotonicMs: () => passedMs },
      signal: cancelling.signal,
      printStep: async (text) => void seen.said.push(text),
      sleep: async (ms) => {
        seen.pausesMs.push(ms);
        passedMs += ms;
      },
    },
  ).catch((error: unknown) => ({ problem: "", code: String(error) }));
  // Whatever the result is, no temporary snapshot, timer or listener is left.
  expect([seen.files, vi.getTimerCount(), getEventListeners(cancelling.signal, "abort")]).toEqual([0, 0, []]);
  return { ...seen, result, end: "verdict" in result ? result.verdict : result.code };
}

describe("a second comparison", () => {
  const lost = { isAnswered: false };
  it.each<[string, Response[], Partial<RestoreVerificationInput>, string, number[]]>([
    ["finds a restore that Consul was still applying", [previous, restored], lost, "snapshot", [5_000]],
    ["proves that nothing was replaced", [previous, previous], lost, "safety", [5_000]],
    ["also follows data that matches neither archive", [other, restored], lost, "snapshot", [5_000]],
    [
      "also follows data that matches both",
      [restored, other],
      { ...lost, before: sideOf(restored) },
      "neither",
      [5_000],
    ],
    [
      "waits longer for a large state",
      [previous, restored],
      { ...lost, stateBytes: largeBytes },
      "snapshot",
      [65_000],
    ],
    ["leaves no verdict if it fails", [previous, "not_found"], lost, "not_found", [5_000]],
    [
      "has its time limit extended by the pause before it",
      [previous, 10 * minuteMs - 1, previous],
      lost,
      "safety",
      [5_000],
    ],
    [
      "has its time limit extended by no more than that pause",
      [previous, 10 * minuteMs, previous],
      lost,
      "consul_unreachable",
      [5_000],
    ],
    [
      "is left to a caller that compares later",
      [previous, restored],
      { ...lost, settleMs: null },
      "safety",
      [],
    ],
    ["isn't needed after a 200", [previous, restored], {}, "safety", []],
    ["isn't needed if the snapshot is there", [restored, previous], lost, "snapshot", []],
    ["doesn't follow a first one that failed", ["not_found", previous], lost, "not_found", []],
  ])("%s", async (_, responses, about, end, pausesMs) => {
    expect(await run(responses, about)).toMatchObject({ end, pausesMs });
  });

  it("is announced with its delay", async () => {
    expect((await run([previous, previous], lost)).said).toEqual([expect.stringContaining("again in 5 s")]);
  });
});

describe("a failed comparison", () => {
  const primary = (acls: ConsulPrimary["acls"]) => ({
    readPrimary: async () => ({ datacenter: "dc1", acls, isReplicating: true }),
  });
  const deniedFor = (ms: number): Response[] => [denied, ms - 250, denied];
  it.each<[string, Response[], Partial<RestoreVerificationInput>, string]>([
    ["is repeated during an election", [noLeader], {}, "snapshot"],
    ["is repeated after an interrupted snapshot", ["consul_broken_stream"], {}, "snapshot"],
    ["isn't repeated if an archive is missing", ["not_found"], {}, "not_found"],
    ["isn't repeated if an archive is damaged", ["archive_invalid"], {}, "archive_invalid"],
    ["isn't repeated after a conflict", ["conflict"], {}, "conflict"],
    ["is repeated while Consul denies access for 30 s", deniedFor(30_000), {}, "snapshot"],
    ["isn't repeated if it denies access for longer", deniedFor(30_001), {}, denied],
    ["counts from the first denial", [...deniedFor(20_000), 20_000, denied], {}, denied],
    ["doesn't count the time before a denial", [noLeader, 31_000, denied], {}, "snapshot"],
    ["counts again after another error", [denied, noLeader, 31_000, denied], {}, "snapshot"],
    ["doesn't count other errors as denials", [noLeader, 31_000, noLeader], {}, "snapshot"],
    ["waits 6 min for a replicated token", deniedFor(6 * minuteMs), primary("tokens"), "snapshot"],
    ["waits no longer for it", deniedFor(6 * minuteMs + 1), primary("tokens"), denied],
    ["doesn't wait for it if only policies are replicated", deniedFor(30_001), primary("policies"), denied],
    ["is repeated if the pause ends at the limit", [10 * minuteMs - 250, noLeader], {}, "snapshot"],
    ["isn't repeated if the pause would end later", [10 * minuteMs - 249, noLeader], {}, noLeader],
  ])("%s", async (_, responses, about, end) => {
    expect((await run([...responses, restored], about)).end).toBe(end);
  });

  it("is repeated after longer and longer pauses, and each new problem is logged once", async () => {
    const { pausesMs, said } = await run([
      ...Array<Response>(5).fill(noLeader),
      new Error("a bug"),
      restored,
    ]);
    expect(pausesMs).toEqual([250, 500, 1_000, 2_000, 5_000, 5_000]);
    expect(said).toEqual([expect.stringMatching(/leader.*up to 10 min/), expect.stringMatching(/a bug/i)]);
  });

  it("reports the message for users, not that for the log", async () => {
    const error = new AppError("conflict", "For users.", { message: "For the log." });
    expect((await run([error])).result).toEqual({ code: "conflict", problem: "For users." });
  });
});

describe("a running comparison", () => {
  it.each<[string, Response[], Partial<RestoreVerificationInput>, string]>([
    ["can take almost 10 min", [10 * minuteMs - 1], {}, "snapshot"],
    ["is aborted after 10 min", [10 * minuteMs], {}, "consul_unreachable"],
    ["can take longer for a large state", [11 * minuteMs - 1], { stateBytes: largeBytes }, "snapshot"],
    ["ends without a result if it is cancelled", ["cancel"], {}, "Error: cancelled"],
  ])("%s", async (_, responses, about, end) => {
    expect(await run([...responses, restored], about)).toMatchObject({ end, said: [] });
  });

  it("doesn't start if it was cancelled before", async () => {
    expect(await run([restored], {}, { isCancelled: true })).toMatchObject({
      end: "Error: cancelled",
      tokens: [],
    });
  });

  it.each<[string, Response[], RegExp]>([
    ["alone", [], /^The comparison timed out .* response\.$/],
    ["with the previous problem", [noLeader], /^The comparison timed out .* Before that: .*leader/],
  ])("reports a timeout %s", async (_, before, problem) => {
    const { result } = await run([...before, 10 * minuteMs, restored]);
    expect(result).toMatchObject({ problem: expect.stringMatching(problem) });
  });

  it.each<[string, number, RestoreVerificationInput["readPrimary"], string]>([
    ["excuses a token that expires within a minute", minuteMs - 1, async () => null, "snapshot"],
    ["reports a missing token that expires later", minuteMs, async () => null, "neither"],
    [
      "excuses a replicated token",
      minuteMs,
      async () => ({ datacenter: "dc1", acls: "tokens", isReplicating: true }),
      "snapshot",
    ],
    [
      "reports a missing replicated token if the primary datacenter is unknown",
      minuteMs,
      () => Promise.reject(new AppError("consul_unreachable", "No response.")),
      "neither",
    ],
  ])("%s", async (_, leftMs, readPrimary, end) => {
    const sent = sideOf([...restored, aclToken], wallMs + leftMs);
    expect((await run([restored], { sent, before: null, readPrimary })).end).toBe(end);
  });
});

describe("the next ACL token", () => {
  it.each<[string, Response[], string[], object]>([
    ["isn't tried if the first one works", [restored], ["a"], { tokenAt: 0 }],
    ["is tried after a denial", [denied, restored], ["a", "b"], { tokenAt: 1 }],
    ["isn't tried after another error of Consul", [noLeader, restored], ["a", "a"], { tokenAt: 0 }],
    [
      "isn't tried after a foreign error with that code",
      [Object.assign(new Error("foreign"), { code: denied }), restored],
      ["a", "a"],
      { tokenAt: 0 },
    ],
    [
      "is the last, whose denial is reported",
      [denied, denied, 30_000, denied, denied],
      ["a", "b", "a", "b"],
      { problem: denied },
    ],
  ])("%s", async (_, responses, tokens, result) => {
    expect(await run(responses, { tokens: ["a", "b"] })).toMatchObject({ tokens, result });
  });

  it.each<[string, Response[], string[], number]>([
    ["isn't read while another one works", [denied, restored], ["a", "b"], 1],
    ["isn't read after another error of Consul", [denied, noLeader, restored], ["a", "b", "a"], 0],
    ["is tried after all others were denied", [denied, denied, restored], ["a", "b", "last"], 2],
  ])("from the archive %s", async (_, responses, tokens, tokenAt) => {
    const about = { tokens: ["a", "b"], lastToken: async () => "last" };
    expect(await run(responses, about)).toMatchObject({ tokens, result: { tokenAt } });
  });

  it("is reported as missing if there is none", async () => {
    const { result } = await run([], { tokens: [] });
    expect(result).toEqual({ code: denied, problem: "No ACL token is available for the comparison." });
  });
});

it("a pause ends with the reason of its signal", async () => {
  const cancelling = new AbortController();
  const paused = sleepOrThrowOnAbort(60 * minuteMs, cancelling.signal);
  cancelling.abort(new Error("cancelled"));
  await expect(paused).rejects.toThrow("cancelled");
});
