"use client";
import { IconLoader2 } from "@tabler/icons-react";
import { useHasElapsed } from "./use-has-elapsed.ts";

/** Most responses come immediately. A slower one is creating the index first. */
const slowMs = 1_200;

export function IndexingNote() {
  const slow = useHasElapsed(slowMs);
  return (
    <p role="status" className="row t2 fs12" style={slow ? { padding: "8px 16px" } : undefined}>
      {slow && (
        <>
          <IconLoader2 size={14} className="spin" aria-hidden />
          Indexing the archive. This happens only once…
        </>
      )}
    </p>
  );
}
