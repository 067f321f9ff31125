import { apiQuery } from "#app/_client/requests/api-query.ts";
import type { FolderCheck } from "#core/inspect/changes/contract.ts";

/** @param folders one per line */
export const folderCheckQuery = (clusterId: string, folders: string) =>
  apiQuery<FolderCheck>("clusters", "/empty-folders", {
    input: { clusterId, folders },
    // A later snapshot can have keys in them.
    every: (answer) => (answer?.folders.length ? 30_000 : false),
  });
