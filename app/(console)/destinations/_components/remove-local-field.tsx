"use client";

import { Switch } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { WholeNumberInput } from "#app/_ui/controls/whole-number.tsx";
import { formatAndList } from "#core/kernel/text/format-text.ts";
import { destinationsQuery } from "../queries.ts";

const usualDays = 30;

type Props = {
  destinationId: string | undefined;
  days: number | null;
  onChange: (days: number | null) => void;
};

/** Sets when local archives are removed after their copy was verified. null: never. */
export function RemoveLocalField({ destinationId, days, onChange }: Props) {
  const removers = (useQuery(destinationsQuery).data?.destinations ?? [])
    .filter(({ id, giveUpDays, enabled }) => id !== destinationId && enabled && giveUpDays !== null)
    .map(({ name }) => name);
  const [lastDays, setLastDays] = useState(usualDays);
  if (days !== null && days !== lastDays) setLastDays(days);
  const downloadText =
    days === null && removers.length > 0
      ? ` Snapkeep removes local archives for ${formatAndList(removers)}. While this is off, it downloads such an archive again from this destination once its other copies have expired.`
      : "";
  return (
    <div className="stack gap8">
      <Switch
        label="Remove older local archives"
        description={`Frees up disk space on the Snapkeep host. Older archives are stored only at this destination and downloaded when needed. Pinned snapshots and each datacenter's latest snapshot stay on the host.${downloadText}`}
        checked={days !== null}
        onChange={(event) => onChange(event.currentTarget.checked ? lastDays : null)}
      />
      {days !== null && (
        <WholeNumberInput
          label="Archives older than"
          value={days}
          min={1}
          max={3_650}
          suffix=" d"
          onChange={onChange}
        />
      )}
    </div>
  );
}
