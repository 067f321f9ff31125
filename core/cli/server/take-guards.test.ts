import { expect, it } from "vitest";
import { judgeSnapshot } from "./take.ts";

type TakenSnapshot = Parameters<typeof judgeSnapshot>[0];

const taken: TakenSnapshot = {
  id: "s-1",
  state: "verified",
  mode: "consistent",

  archiveBytes: 1,
  failureText: null,
  loadProblem: null,
};
const problem = { title: "", detail: "", todo: "" };

it.each<[string, boolean, Partial<TakenSnapshot>]>([
  ["is verified", true, {}],
  ["is stale on request", true, { state: "stale", mode: "stale" }],
  ["is stale without a request", false, { state: "stale" }],
  ["has failed in stale mode", false, { state: "failed", mode: "stale" }],
  ["may not load", true, { loadProblem: { ...problem, isCertain: false } }],
  ["can't be loaded", false, { loadProblem: { ...problem, isCertain: true } }],
])("a script can continue with a snapshot that %s: %s", (_, isGood, change) => {
  expect(judgeSnapshot({ ...taken, ...change }, "dc1")).toMatchObject({ isGood });
});
