import { createFieldError } from "#core/kernel/errors.ts";
import { ruleNames } from "./names.ts";
import type { RetentionRules } from "./plan.ts";

/** @throws AppError if the rules keep nothing. */
export function assertKeepsSomething(rules: RetentionRules): void {
  if (ruleNames.some((rule) => rules[rule] > 0)) return;
  const userMessage = "At least one rule must keep a snapshot.";
  throw createFieldError("last", userMessage);
}
