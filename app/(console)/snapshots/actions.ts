"use server";

import { action } from "#app/_server/action.ts";

export const takeSnapshot = action("snapshots.take");
export const cancelTake = action("snapshots.cancel");
export const pinSnapshot = action("snapshots.pin");
export const noteSnapshot = action("snapshots.note");
export const deleteSnapshot = action("snapshots.delete");
export const fetchArchive = action("snapshots.fetch");
export const createDownloadTicket = action("snapshots.download");
export const beginUpload = action("snapshots.beginUpload");
