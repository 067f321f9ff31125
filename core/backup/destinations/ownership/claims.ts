import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { type DestinationMarker, parseMarkerCounter } from "./marker.ts";

/** Longer than the time between two reads of the marker, in which a running instance rejects a claim. */
export const claimMs = 15 * minuteMs;
/** How often an instance that gave way finds out whether the other one is still running. */
const claimAgainMs = hourMs;
/**
 * The marker is written again every day, so that a bucket's lifecycle rule doesn't delete it for its age. Each write has
 * a new number, so a host that is rolled back finds an unknown marker, and notices that its database is outdated.
 */
const rewriteMs = dayMs;

/** What an instance knows about a location of its own destination. */
export type OwnershipFacts = {
  marker: DestinationMarker | null;
  /** The numbers in the database. Empty: this installation has never written a marker there. */
  numbers: readonly string[];
  /** The last marker of this process, and its age; null: none yet. */
  written: { isClaim: boolean; ageMs: number } | null;
  /** Whether it gave way to another instance. */
  hasYielded: boolean;
  home: string;
  isCopy: boolean;
  nowMs: number;
};

/**
 * `own`: write a marker, and delete from then on. `claim`: write one that another instance can reject, and delete
 * nothing yet. `yield`: stop writing. `stay`: change nothing.
 */
export type OwnershipAction = "own" | "claim" | "yield" | "stay";

const isClaim = ({ replaces }: DestinationMarker): boolean => replaces !== null;

/** The marker of another instance with this database. An earlier one of our own only means that the location is behind. */
export function findRivalMarker({ marker, numbers }: OwnershipFacts): DestinationMarker | null {
  if (marker === null || numbers.includes(marker.number)) return null;
  return numbers.every((ownNumber) => parseMarkerCounter(marker.number) >= parseMarkerCounter(ownNumber))
    ? marker
    : null;
}

/** Decides which of several instances with the same database uses a location. */
export function decideOwnershipAction(situation: OwnershipFacts): OwnershipAction {
  const { marker, numbers, written, hasYielded, isCopy } = situation;
  const rival = findRivalMarker(situation);
  if (hasYielded && isCopy) return "stay";
  if (written === null)
    return rival === null && !hasYielded && canOwnWithoutClaim(situation) ? "own" : "claim";
  if (rival !== null) {
    if (hasYielded) return written.ageMs >= claimAgainMs ? "claim" : "stay";
    // An original wins against a copy. Otherwise, the instance that was there first wins.
    return (rival.isCopy === isCopy ? isClaim(rival) : rival.isCopy) ? "own" : "yield";
  }
  const isOwnMarker = marker !== null && numbers.includes(marker.number);
  if (written.isClaim) return !isOwnMarker ? "claim" : written.ageMs >= claimMs ? "own" : "stay";
  return isOwnMarker && written.ageMs < rewriteMs ? "stay" : "own";
}

/** Whether a starting instance can be sure that no other one is running. */
function canOwnWithoutClaim({ marker, numbers, home, nowMs }: OwnershipFacts): boolean {
  if (marker === null) return numbers.length === 0;
  // An unanswered claim of an earlier process counts. Otherwise, a host that only runs for minutes would never delete.
  return isClaim(marker) ? nowMs - marker.atMs >= claimMs : marker.home === home;
}

/** Whether another instance may have changed what this database doesn't know. A short test doesn't count. */
export function isDatabaseOutdated(situation: OwnershipFacts): boolean {
  const { written, hasYielded } = situation;
  const rival = findRivalMarker(situation);
  if (rival === null || (hasYielded && written !== null)) return false;
  return !isClaim(rival) || (!rival.isCopy && (written?.isClaim ?? true));
}
