import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { sendHttp } from "./send-http.ts";

/** Tells a monitoring service that all is well. The service sends an alert when the pings stop. */
export const sendHeartbeat = (
  { url, caFile }: { url: string; caFile?: string },
  targets: TargetPolicy,
): Promise<void> => sendHttp(url, { method: "GET", caFile, isRefusal: isPingRejectedResponse }, targets);

/**
 * Healthchecks responds with 200 to pings that it ignores, and adds the reason in brackets: "OK (not found)" for a
 * deleted check, "OK (rate limited)". Other services send `"ok": false` in JSON.
 */
const isPingRejectedResponse = (said: string): boolean =>
  /^OK \(.+\)$/i.test(said) || /^\{.*"ok"\s*:\s*false\b/is.test(said);
