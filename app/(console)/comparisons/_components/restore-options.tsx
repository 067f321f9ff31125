"use client";

import { ActionIcon } from "@mantine/core";
import { IconX } from "@tabler/icons-react";
import { DatacenterField } from "./datacenter-field.tsx";
import type { DifferenceRestoreState } from "./use-restore.ts";

/** The target and the token of the plan. A comparison with the live data only names them if the user has chosen them. */
export function PlanTargetOptions({ restore, isLive }: { restore: DifferenceRestoreState; isLive: boolean }) {
  return (
    <>
      {(!isLive || restore.hasOwnTarget) && (
        <div className="row">
          <DatacenterField label="Target datacenter" value={restore.target} onChange={restore.setTarget} />

          {isLive && (
            <RemoveButton
              label="Restore into the compared datacenter"
              onClick={() => restore.setTarget(null)}
            />
          )}
        </div>
      )}
      {restore.token !== "" && (
        <div className="row t2">
          With a different ACL token
          <RemoveButton label="Use the saved ACL token" onClick={() => restore.setToken("")} />
        </div>
      )}
    </>
  );
}

function RemoveButton({ label, onClick }: { label: string; onClick: () => void }) {
  return (
    <ActionIcon size="xs" variant="ghost" aria-label={label} title={label} onClick={onClick}>
      <IconX size={14} aria-hidden />
    </ActionIcon>
  );
}
