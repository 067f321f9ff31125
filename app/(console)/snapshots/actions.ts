"use server";

import { createServerAction } from "#app/_server/action.ts";

export const takeSnapshot = createServerAction("snapshots.take");
export const cancelTake = createServerAction("snapshots.cancel");
export const pinSnapshot = createServerAction("snapshots.pin");
export const noteSnapshot = createServerAction("snapshots.note");
export const deleteSnapshot = createServerAction("snapshots.delete");
export const fetchArchive = createServerAction("snapshots.fetch");
export const createDownloadTicket = createServerAction("snapshots.download");
export const beginUpload = createServerAction("snapshots.beginUpload");
