import { randomUUID } from "node:crypto";
import { verifyStoredCopy } from "#core/backup/deletion/index.ts";
import { type ArchiveStore, type Driver, isNoResponse } from "#core/engine/storage/index.ts";
import type { DestinationHoldReason } from "../names.ts";
import type { CopyStore, DestinationRecord } from "../store.ts";
import type { FoundMarker } from "./marker.ts";
import { listOnlyArchives } from "./move.ts";

export type LocationProblem = { reason: DestinationHoldReason; text: string };
export type LocationDeps = {
  store: Pick<
    CopyStore,
    "findDestination" | "readOrCreateInstallationId" | "listOnlyCopies" | "listSampleCopies"
  >;
  archives: Pick<ArchiveStore, "list">;
};

/**
 * Whatever its address, a location is a destination if it has its marker, or if it has none and a known copy reads back.
 * @returns what shows that the location is another one, or null.
 */
export async function checkForWrongLocation(
  { store, archives }: LocationDeps,
  destination: DestinationRecord,
  driver: Driver,
  marker: FoundMarker,
): Promise<LocationProblem | null> {
  if (destination.heldFor === "confirmed") return null;
  if (marker !== null && marker !== "unreadable") {
    if (marker.installation !== (await store.readOrCreateInstallationId(randomUUID)))
      return { reason: "foreign", text: "Another Snapkeep installation uses this location." };
    // A destination that was removed and added again finds the marker of its former ID.
    const other =
      marker.destination === destination.id ? null : await store.findDestination(marker.destination);
    return other && { reason: "shared", text: `The destination ${other.name} uses the same location.` };
  }
  // Only a folder can hide its contents, below a missing mount. A bucket that is empty was emptied.
  if (marker === null && destination.kind !== "folder") return null;
  const samples = await store.listSampleCopies(destination.id);
  for (const copy of samples) {
    const sample = await verifyStoredCopy(driver, copy).catch((error: unknown) => {
      if (isNoResponse(error)) throw error;
      return null;
    });
    if (sample === "good" || sample === "hidden") return null;
  }
  if (marker !== null) return { reason: "foreign", text: "The marker file of this location can't be read." };
  const isNew =
    destination.marker === null &&
    // A destination that was on hold has seen files here, although it has written none.
    (destination.heldFor === null || destination.heldFor === "unreachable") &&
    samples.every(({ state }) => state !== "good") &&
    (await listOnlyArchives({ store, archives }, destination.id)).length === 0;
  return isNew ? null : { reason: "missing", text: await describeMissingMarker(driver) };
}

async function describeMissingMarker(driver: Driver): Promise<string> {
  for await (const _ of driver.list("", () => true))
    return "The folder has neither its marker file nor a known copy. Check that it is the right folder.";
  return "The folder is empty. Is the disk mounted?";
}
