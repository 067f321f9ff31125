"use client";
import { useQuery } from "@tanstack/react-query";
import { Note } from "#app/_ui/status/note.tsx";
import { allOf } from "#core/kernel/words.ts";
import { emptyFoldersQuery } from "../queries.ts";

type Props = {
  clusterId: string;
  /** Not needed in the cluster's own form. */
  clusterName?: string;
  /** One per line. */
  folders: string;
};

/** Names the watched folders that match no key. */
export function EmptyFoldersNote({ clusterId, clusterName, folders }: Props) {
  const { data } = useQuery({ ...emptyFoldersQuery(clusterId, folders), enabled: folders !== "" });
  const names = data?.folders.map((folder) => `"${folder}"`) ?? [];
  if (names.length === 0) return null;
  const where = clusterName === undefined ? "" : ` of ${clusterName}`;
  const title =
    names.length === 1
      ? `The watched folder ${names[0]}${where} has no keys in the latest snapshots.`
      : `The watched folders ${allOf(names)}${where} have no keys in the latest snapshots.`;
  return (
    <div style={{ overflowWrap: "anywhere" }}>
      <Note tone="warn" role="status" title={title}>
        Check the spelling: capitals count, and * isn't a wildcard.
      </Note>
    </div>
  );
}
