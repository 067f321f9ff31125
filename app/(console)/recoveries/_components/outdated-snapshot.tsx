"use client";

import { IconCamera } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import { openTake } from "#app/(console)/snapshots/index.ts";
import type { Datacenter } from "#core/kernel/scope.ts";
import { latestSnapshotQuery } from "../queries.ts";

/** Only offers a snapshot. An automatic one would change `latest` under a script, and retention could delete the intact one. */
export function OutdatedSnapshot({ id, dc }: { id: string; dc: Datacenter }) {
  const outdated = useQuery(latestSnapshotQuery(id)).data?.outdated ?? null;
  if (outdated === null) return null;
  return (
    <li>
      <div className="med">Back up the restored data</div>
      <p className="t2">
        The latest snapshot (<Time at={outdated.takenAt} />){" "}
        {outdated.hasReplacedValues
          ? "still has values that this restore replaced."
          : "lacks keys that this restore brought back."}
      </p>
      <div>
        <GuardedButton
          permission="snapshot.take"
          scopes={[dc]}
          size="xs"
          leftSection={<IconCamera size={14} aria-hidden />}
          onClick={() => openTake(dc)}
        >
          Take snapshot…
        </GuardedButton>
      </div>
    </li>
  );
}
