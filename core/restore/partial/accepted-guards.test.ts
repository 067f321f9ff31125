import { expect, it } from "vitest";
import { checkWarningsAccepted } from "./accepted.ts";
import type { PlanWarning } from "./contract.ts";

type Request = { accepted?: string[]; strict?: boolean; isApproved?: boolean };

function check(name: PlanWarning["name"], { accepted = [], strict = false, isApproved }: Request): string {
  const warning = { name, title: "A title", detail: "", todo: "", accept: "" };
  return checkWarningsAccepted([warning], { accepted, strict }, isApproved);
}

it.each<[string, PlanWarning["name"], Request, RegExp]>([
  ["is accepted", "vault", { accepted: ["vault"], strict: true }, /^$/],
  ["is routine", "sessions", {}, /weren't accepted: "sessions"/],
  [
    "was shown to the approver of an older request",
    "vault",
    { isApproved: true },
    /weren't accepted: "vault"/,
  ],
])("a plan is applied if its warning %s", (_, name, request, auditText) => {
  expect(check(name, request)).toMatch(auditText);
});

it.each<[string, PlanWarning["name"], Request]>([
  ["isn't accepted", "same_cluster", { accepted: ["vault"] }],
  ["is routine, but the caller is strict", "sessions", { strict: true }],
])("a plan is refused if its warning %s", (_, name, request) => {
  expect(() => check(name, request)).toThrow(`"${name}" (A title). Add their names to "accepted".`);
});
