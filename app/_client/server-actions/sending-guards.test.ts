import { MutationObserver, onlineManager } from "@tanstack/react-query";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { AppError, type ErrorCode } from "#core/kernel/errors.ts";
import { toHttpProblem } from "#core/kernel/operations/http-problem.ts";
import { createQueryClient } from "../requests/query-client.ts";
import { awaitActionResponse } from "./sending.ts";

const mutate = (mutationFn: () => Promise<unknown>) =>
  new MutationObserver(createQueryClient(), { mutationFn }).mutate();
const refused = (code: ErrorCode) => new Error(toHttpProblem(new AppError(code, "The reason."), "q-1").body);
const goTo = (pathname: string) => vi.stubGlobal("location", { pathname });

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("navigator", { onLine: true });
  goTo("/restores/new");
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  onlineManager.setOnline(true);
});

it.each([
  ["the device is offline", false, new TypeError("Failed to fetch"), /nothing was sent/],
  ["the connection breaks", true, new TypeError("Failed to fetch"), /may have started/],
  ["a proxy gives up", true, new Error("upstream timeout"), /may have started.*upstream timeout/],
  ["a firewall sends its page", true, new Error("An unexpected response"), /may have started.*firewall/],
  ["a proxy responds with JSON", true, new Error('{"code":"busy"}'), /may have started/],
  ["Snapkeep refuses its origin", true, refused("forbidden"), /^The reason\.$/],
  ["no instance is active", true, refused("stopping"), /^The reason\.$/],
  ["the active instance dies", true, refused("outcome_unknown"), /may have started.*\(The reason\.\)/],
  ["the server fails", true, refused("internal"), /may have started.*\(Internal error/],
  ["it leads to another page", true, new Error("NEXT_REDIRECT"), /^NEXT_REDIRECT$/],
])("an action ends at once if %s", async (_, onLine, error, words) => {
  vi.stubGlobal("navigator", { onLine });
  onlineManager.setOnline(onLine);
  await expect(mutate(() => awaitActionResponse(Promise.reject(error)))).rejects.toThrow(words);
});

it.each([
  ["soon", 1_000, "/restores/new", 1],
  ["late", 60_000, "/restores/new", 0],
  ["after the user has gone back", 1_000, "/", 0],
])("decides whether to send an action if the one before it ends %s", async (_, afterMs, path, sent) => {
  void awaitActionResponse(new Promise((resolve) => setTimeout(resolve, afterMs)));
  const send = vi.fn(async () => "sent");
  const result = mutate(send).catch((error: Error) => error.message);
  await vi.advanceTimersByTimeAsync(1);
  goTo(path);
  await vi.advanceTimersByTimeAsync(afterMs);
  expect(await result).toMatch(sent === 1 ? /^sent$/ : /wasn't sent/);
  expect(send).toHaveBeenCalledTimes(sent);
});
