"use client";

import { ActionIcon } from "@mantine/core";
import { IconX } from "@tabler/icons-react";
import { DatacenterField } from "./datacenter-field.tsx";
import type { DifferenceRestoreState } from "./use-restore.ts";

const resetLabel = "Restore into the compared datacenter";

/** The target of the plan. A comparison with the live data only names it if the user has chosen it. */
export function PlanTargetOptions({ restore, isLive }: { restore: DifferenceRestoreState; isLive: boolean }) {
  if (isLive && !restore.hasOwnTarget) return null;
  return (
    <div className="row">
      <DatacenterField label="Target datacenter" value={restore.target} onChange={restore.setTarget} />
      {isLive && (
        <ActionIcon
          size="xs"
          variant="ghost"
          aria-label={resetLabel}
          title={resetLabel}
          onClick={() => restore.setTarget(null)}
        >
          <IconX size={14} aria-hidden />
        </ActionIcon>
      )}
    </div>
  );
}
