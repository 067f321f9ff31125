"use client";

import { IconEye } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { isSameValue } from "#app/_ui/values/value-pair.ts";
import { keyValueQuery, StoredValue } from "#app/(console)/_contents/index.ts";
import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { KeyVersion } from "#core/monitoring/datacenters/contract.ts";
import css from "./versions.module.css";

type Props = { dc: Datacenter; keyId: string; version: KeyVersion };

/** A version's value, compared with the version before if that can be read without downloading its archive. */
export function VersionValue({ dc, keyId, version: { snapshotId, change, before } }: Props) {
  const canRead = useCan("snapshot.values", dc).allowed;
  const isCompared = canRead && change === "changed" && before !== null;
  const earlierId = isCompared ? before.snapshotId : "";
  const snapshot = useQuery({ ...snapshotDetailQuery(earlierId), enabled: isCompared });
  const isRemote = snapshot.data && isRemoteOnly(snapshot.data);
  const earlier = useQuery({ ...keyValueQuery(earlierId, keyId), enabled: isRemote === false, retry: false });
  const versionValue = useQuery({ ...keyValueQuery(snapshotId, keyId), enabled: canRead });

  function formatHeading(): string {
    if (earlier.data !== undefined && versionValue.data !== undefined) {
      return isSameValue({ before: earlier.data, after: versionValue.data })
        ? "Written again with the same value"
        : "Value, compared with the version before";
    }
    if (isRemote) return "Value, not compared: the version before is stored only at its destinations";
    if (snapshot.isError || earlier.isError)
      return "Value, not compared: the version before could not be read";
    return "Value";
  }

  return (
    <>
      <p className={css.band} role="status">
        {formatHeading()}
      </p>
      <StoredValue
        id={snapshotId}
        keyId={keyId}
        scope={dc}
        earlier={earlier.data && { id: earlierId, value: earlier.data }}
        footer={
          <span className="row">
            <IconEye size={14} aria-hidden />
            Viewing a value is recorded in the audit log.
          </span>
        }
      />
    </>
  );
}
