import type { Logger } from "#core/kernel/logger.ts";
import { addUnreadableJsonListener } from "#core/kernel/stored-json.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";

/** Logs the stored values that can't be read, and remembers them for an alert. */
export function watchUnreadableValues({ clock, log }: { clock: Clock; log: Logger }) {
  const lastReadMs = new Map<string, number>();
  /** Many values are only read now and then, so each counts for a day. */
  const listNames = (): string[] =>
    [...lastReadMs].filter(([, atMs]) => clock.monotonicMs() - atMs < dayMs).map(([name]) => name);

  const stop = addUnreadableJsonListener(({ name, fault }) => {
    if (!listNames().includes(name)) log.error({ value: name, fault }, "stored value could not be read");
    lastReadMs.set(name, clock.monotonicMs());
  });
  return { listNames, stop };
}
