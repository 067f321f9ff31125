"use client";

import { Button } from "@mantine/core";
import type { OfferedSnapshot, SnapshotChoice } from "#core/restore/full/contract.ts";
import { Link } from "../controls/link.tsx";
import { useTimeFormatters } from "../text/time.tsx";
import { AlternativeItem, AlternativeList } from "./alternatives.tsx";
import { formatRestorePoint } from "./restore-text.ts";

type Props = { choice: SnapshotChoice; buildSnapshotHref: (snapshotId: string) => string };

/** The latest snapshot and the last complete one. Restoring either one loses data, so neither button stands out. */
export function BothSnapshots({ choice: { latest, complete, reason }, buildSnapshotHref }: Props) {
  const times = useTimeFormatters();
  const renderOption = (name: string, { id, takenAt, countsText }: OfferedSnapshot, loses: string) => (
    <AlternativeItem
      title={`The ${name} snapshot (${formatRestorePoint(takenAt, times)})`}
      text={`Contains ${countsText}. ${loses}`}
    >
      <Button w={190} component={Link} href={buildSnapshotHref(id)}>
        Use {name} snapshot
      </Button>
    </AlternativeItem>
  );
  return (
    <AlternativeList reason={`${reason} Snapkeep can't tell whether that was intended.`}>
      {renderOption("latest", latest, "A partial restore can add the missing records afterwards.")}
      {complete !== null && renderOption("complete", complete, "Anything written later isn't included.")}
    </AlternativeList>
  );
}
