import type { Caller } from "#core/kernel/operations/operation.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import { findSessionPolicyError } from "#core/platform/access/index.ts";

/**
 * What an answer does with the secrets inside a value. `exact` returns them, which scripts rely on. `unconfirmed`
 * refuses such a value until the user has confirmed their identity. Only `revealed` also returns a value that is
 * redacted by its key's name.
 */
export type Disclosure = "masked" | "exact" | "unconfirmed" | "revealed";

export function chooseSecretDisclosure(caller: Caller, masked: boolean): Disclosure {
  if (masked) return "masked";
  return findSessionPolicyError(caller, "recent") === null ? "exact" : "unconfirmed";
}

/** Which texts of a record are redacted besides its secret fields: none, those with a recognized secret, or all free text. */
export type HiddenTexts = "none" | "secrets" | "free-text";

export function chooseHiddenTexts(caller: Caller, scopes: readonly Scope[], masked: boolean): HiddenTexts {
  if (caller.kind !== "system" && !evaluateAccess(caller, "snapshot.values", scopes).allowed)
    return "free-text";
  return masked ? "secrets" : "none";
}
