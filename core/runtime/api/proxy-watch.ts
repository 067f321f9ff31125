import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";

const key = "proxy.untrusted";

const text =
  "Requests carry X-Forwarded-For, but no proxy is trusted. Behind a proxy, all users then share its address, and one user's failed sign-ins lock out everyone. Set SNAPKEEP_TRUSTED_PROXIES to the number of your proxies.";

/** The problem with an untrusted proxy in front of Snapkeep; null if none was seen for a day. */
export async function readUntrustedProxyProblem(
  db: Pick<Database, "prisma">,
  { trustedHops, nowMs }: { trustedHops: number; nowMs: number },
): Promise<string | null> {
  const seenAt = trustedHops > 0 ? null : await readSetting(db.prisma, key);
  return seenAt !== null && Math.abs(nowMs - Date.parse(seenAt)) < dayMs ? text : null;
}

/** Remembers requests that came through such a proxy, for administrators and `snapkeep doctor`. */
export function createProxyWatch({
  db,
  trustedHops,
  clock,
  log,
}: {
  db: Database;
  trustedHops: number;
  clock: Clock;
  log: Logger;
}) {
  let notedMs = Number.NEGATIVE_INFINITY;
  return {
    recordUntrustedProxy(): void {
      if (trustedHops > 0 || clock.monotonicMs() - notedMs < hourMs) return;
      if (notedMs === Number.NEGATIVE_INFINITY) log.warn(text);
      notedMs = clock.monotonicMs();
      void writeSetting(db.prisma, key, new Date(clock.nowMs()).toISOString()).catch((error: unknown) =>
        log.warn({ err: error }, "the proxy in front could not be noted"),
      );
    },
    readProblem: () => readUntrustedProxyProblem(db, { trustedHops, nowMs: clock.nowMs() }),
  };
}
