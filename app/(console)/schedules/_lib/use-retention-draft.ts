import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { retentionsQuery } from "../queries.ts";
import { type RetentionDraft, rulesAt, type Target, toDraft } from "./retention-draft.ts";

/** The current rules of a datacenter or cluster, with the user's unsaved changes. */
export function useRetentionDraft(target: Target | null) {
  const query = useQuery(retentionsQuery);
  const [typed, setTyped] = useState<RetentionDraft | null>(null);
  const saved = rulesAt(query.data, target);
  const isInherited = saved !== null && saved.datacenter !== (target?.datacenter ?? null);
  return {
    /** Until it has data, the draft says that retention is off. */
    query,
    draft: typed ?? toDraft(saved),
    saved,
    isChanged: typed !== null,
    /** The cluster, if its rules apply because the datacenter has none. */
    inheritedFrom: isInherited && typed === null ? saved.clusterName : null,
    setDraft: setTyped,
  };
}
