import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { DestinationRecord } from "../store.ts";

/** Listing a large bucket takes hundreds of requests. */
const pauseMs = 10 * minuteMs;

export type ListingTimes = ReturnType<typeof createListingTimes>;
type LastListing = {
  /** The settings at that time. */
  settings: string;
  atMs: number;
  /** How far the wall clock was ahead of the monotonic one. */
  offsetMs: number;
  /** Whether the rows matched the location, and nothing has put that in doubt since. */
  isCurrent: boolean;
  /** The longest wait for the next listing. */
  waitMs: number;
  hasSucceeded: boolean;
  failure: { sinceMs: number; text: string } | null;
  /** The unreadable folders that the last complete listing left out. */
  skipped: string[];
};

const toSettingsKey = ({ sealedConfig, sealedKeys, adopts }: DestinationRecord): string =>
  `${sealedConfig} ${sealedKeys} ${adopts}`;

/**
 * Decides when a destination is listed: after a start, a change or an unexpected finding, and daily. Imports need it
 * hourly.
 */
export function createListingTimes(clock: Clock) {
  const lastListings = new Map<string, LastListing>();
  const findLastListing = (destination: DestinationRecord): LastListing | null => {
    const last = lastListings.get(destination.id);
    if (last?.settings !== toSettingsKey(destination)) return null;
    // A machine that is rolled back with its memory only notices that its clock has jumped.
    return Math.abs(clock.nowMs() - clock.monotonicMs() - last.offsetMs) < pauseMs ? last : null;
  };
  return {
    isDue(destination: DestinationRecord): boolean {
      const last = findLastListing(destination);
      if (last === null) return true;
      const hasFilesToRead = destination.adopts || destination.searchText !== null;
      const everyMs = !last.isCurrent ? pauseMs : hasFilesToRead ? hourMs : dayMs;
      return clock.monotonicMs() - last.atMs >= Math.min(everyMs, last.waitMs);
    },
    /** Rules must not count copies that may not exist. */
    isCurrent: (destination: DestinationRecord): boolean => findLastListing(destination)?.isCurrent ?? false,
    /** Whether the last listing has ended well. After a start, that is unknown. */
    hasSucceeded: (destination: DestinationRecord): boolean =>
      findLastListing(destination)?.hasSucceeded ?? false,
    /** Call it before the listing, so that a `markOutdated` during the listing isn't lost. */
    noteListingStarted(destination: DestinationRecord): void {
      const { failure = null, skipped = [] } = findLastListing(destination) ?? {};
      const settings = toSettingsKey(destination);
      const atMs = clock.monotonicMs();
      lastListings.set(destination.id, {
        settings,
        atMs,
        offsetMs: clock.nowMs() - atMs,
        isCurrent: true,
        waitMs: dayMs,
        hasSucceeded: false,
        failure,
        skipped,
      });
    },
    /** @param text why the listing failed, or null. */
    noteListingEnded({ id }: DestinationRecord, text: string | null): void {
      const last = lastListings.get(id);
      if (last === undefined) return;
      last.failure = text === null ? null : { text, sinceMs: last.failure?.sinceMs ?? clock.monotonicMs() };
      last.hasSucceeded = text === null;
      last.isCurrent &&= text === null;
    },
    noteSkipped({ id }: DestinationRecord, folders: string[]): void {
      const last = lastListings.get(id);
      if (last !== undefined) last.skipped = folders;
    },
    getSkippedFolders: (destination: DestinationRecord): string[] =>
      findLastListing(destination)?.skipped ?? [],
    /** Asks for an earlier listing. The last one still counts as current. */
    scheduleEarlier(id: string, waitMs: number): void {
      const last = lastListings.get(id);
      if (last !== undefined) last.waitMs = waitMs;
    },
    markOutdated(id: string): void {
      const last = lastListings.get(id);
      if (last !== undefined) last.isCurrent = false;
    },
    /** Why a destination hasn't been listed for an hour, or null. */
    describeListingFailure(destination: DestinationRecord): string | null {
      const failure = findLastListing(destination)?.failure ?? null;
      return failure !== null && clock.monotonicMs() - failure.sinceMs >= hourMs ? failure.text : null;
    },
  };
}
