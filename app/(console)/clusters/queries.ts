import { apiQuery } from "#app/_client/api-query.ts";
import type { EmptyFolders } from "#core/inspect/changes/contract.ts";

/** @param folders one per line */
export const emptyFoldersQuery = (clusterId: string, folders: string) =>
  apiQuery<EmptyFolders>("clusters", "/empty-folders", {
    input: { clusterId, folders },
    // A later snapshot can have keys in them.
    every: (answer) => (answer?.folders.length ? 30_000 : false),
  });
