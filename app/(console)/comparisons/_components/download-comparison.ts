import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { startDownload } from "#app/_client/server-actions/start-download.ts";
import { exportComparison } from "../actions.ts";

/** Requests a ticket and then starts a normal browser download. */
export async function downloadComparison(id: string): Promise<void> {
  startDownload(await awaitActionData(exportComparison({ id })));
}
