import { setTimeout as sleep } from "node:timers/promises";
import { hasConsulErrorText } from "./consul-texts.ts";
import type { ConsulAnswer } from "./gateway-answers.ts";

/**
 * A server writes each requested snapshot among its own, of which it keeps two (one with -dev), and opens it
 * afterwards. With several requests at once, the first snapshot may already be deleted (hashicorp/consul#12078).
 */
const triesMax = 4;
const longestPauseMs = 600;

/** Retries while parallel snapshots get in the way. Returns the last response in any case. */
export async function retryIfOvertaken<Outcome extends { refusal?: ConsulAnswer }>(
  ask: () => Promise<Outcome>,
  signal: AbortSignal,
): Promise<Outcome> {
  for (let tries = 1; ; tries += 1) {
    const outcome = await ask();
    if (tries === triesMax || !hasConsulErrorText("snapshotOvertaken", outcome.refusal?.text)) return outcome;
    // A random pause, so that the same requests don't collide again.
    await sleep(Math.random() * longestPauseMs, undefined, { signal });
  }
}
