import { z } from "zod";
import { describeNetworkFault } from "#core/kernel/network/network-faults.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";

/** The error of RFC 6749. Other fields are left out, because they can contain a code or a token. */
const oauthError = z.object({ error: z.string(), error_description: z.string().optional() });
const failedResponse = z.object({ status: z.number() });

/**
 * @param cause an error of a request to the provider, or the parameters of its redirect.
 * @returns "invalid_client: The secret has expired", or null if the cause says nothing.
 */
export function describeProviderError(cause: unknown): string | null {
  const { data: answer } = oauthError.safeParse(cause);
  if (answer !== undefined)
    return toShortPrintableLine([answer.error, answer.error_description].filter(Boolean).join(": "));
  const { data: response } = failedResponse.safeParse(cause);
  if (response !== undefined) return `the response had the status ${response.status}`;
  return cause instanceof Error ? describeNetworkFault(cause) : null;
}
