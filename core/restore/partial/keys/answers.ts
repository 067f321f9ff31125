import {
  describeNetworkFault,
  hasConsulErrorText,
  isNeverConnected,
  isRateLimited,
  isRefusedBeforeWork,
  stripForwardingPrefix,
  unexpectedResponseText,
} from "#core/engine/consul/index.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { OtherServersError } from "#core/platform/clusters/index.ts";
import type { KeyChange } from "./key-changes.ts";
import { isNameRefused } from "./keys.ts";

export type KeyChangeOutcome = {
  change: KeyChange;
  /** `matched`: it is stale, because someone else has made the same change. */
  kind: "done" | "matched" | "stale" | "refused" | "unknown";
  /** The ModifyIndex of the write. 0: unknown or deleted. */
  index: number;
  text: string;
};
/** The result of one request: the outcome of every change, or an error of Consul or the network. */
export type KeyWriteAnswer =
  | { kind: "answered"; outcomes: KeyChangeOutcome[] }
  /** Nothing was written, and all further requests would fail in the same way. */
  | { kind: "refused"; text: string }
  /** The changes may have been written. */
  | { kind: "lost"; text: string }
  /** The request was never sent or was rejected at once. */
  | { kind: "unsent"; text: string }
  /** Nothing was written because of the total size or a single name. Each change may succeed alone. */
  | { kind: "apart"; text: string };

export function toKeyChangeOutcome(
  change: KeyChange,
  kind: KeyChangeOutcome["kind"],
  text: string,
  index = 0,
): KeyChangeOutcome {
  return { change, kind, index, text };
}

export function toConnectionFailureAnswer(error: unknown): KeyWriteAnswer {
  const text = isAppError(error)
    ? error.userMessage
    : `Consul's response was interrupted: ${describeNetworkFault(error)}.`;
  if (error instanceof OtherServersError) return { kind: "refused", text };
  return isNeverConnected(error) ? { kind: "unsent", text } : { kind: "lost", text };
}

/** Interprets a response that has no outcomes. */
export function toErrorStatusAnswer({ status, text }: { status: number; text: string }): KeyWriteAnswer {
  if (status === 200) return { kind: "lost", text: unexpectedResponseText };
  const message = toShortPrintableLine(text) || `Consul responded with ${status} and no message`;
  if (status === 413 || isNameRefused(message)) return { kind: "apart", text: message };
  const isRefusal =
    (status >= 400 && status < 500 && status !== 429) || hasConsulErrorText("unknownDatacenter", message);
  // Without a leader, nothing can have been written.
  if (!isRefusal && (isRateLimited({ status, text }) || isRefusedBeforeWork({ status, text })))
    return { kind: "unsent", text: message };
  return isRefusal
    ? { kind: "refused", text: stripForwardingPrefix(message) }
    : { kind: "lost", text: message };
}
