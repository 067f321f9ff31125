import { isAppError } from "#core/kernel/errors.ts";
import { stripForwardingPrefix } from "../errors/consul-texts.ts";

/**
 * Whether an agent has forwarded the request on a stream that the other server had closed. Consul 2.0.4
 * closes idle ones, and the next request then gets a new stream.
 */
export const isLostStream = (text: string): boolean =>
  text.trim() !== "EOF" && stripForwardingPrefix(text) === "EOF";

/** Repeats a read once after a lost stream. A write must not use this, because it may have arrived. */
export function repeatAfterLostStream<T>(read: () => Promise<T>): Promise<T> {
  return read().catch((error: unknown) => {
    if (isAppError(error) && isLostStream(error.userMessage)) return read();
    throw error;
  });
}
