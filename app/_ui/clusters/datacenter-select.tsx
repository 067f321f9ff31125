"use client";

import { InputBase } from "@mantine/core";
import { IconChevronDown } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { OptionalMark } from "../controls/optional.tsx";
import { needsSearchField } from "../popups/has-search.ts";
import { type ListOption, OptionList } from "../popups/option-list.tsx";
import { Popup } from "../popups/popup.tsx";
import { DatacenterLabel } from "./datacenter-label.tsx";
import { LeaderText } from "./leader-text.tsx";

export type DatacenterChoice = { clusterId: string; datacenter: string };

/** The choice of a saved setting; null: every datacenter. */
export const toDatacenterChoice = (
  saved: { clusterId: string | null; datacenter: string | null } | null,
): DatacenterChoice | null =>
  saved === null || saved.clusterId === null || saved.datacenter === null
    ? null
    : { clusterId: saved.clusterId, datacenter: saved.datacenter };

type Props = {
  label: string;
  value: DatacenterChoice | null;
  onChange: (value: DatacenterChoice | null) => void;
  /** Makes the field optional, and says what no choice means: "All datacenters". */
  none?: string;
  /** Isn't offered. */
  except?: Scope;
  description?: ReactNode;
  disabled?: boolean;
};

/** The datacenter, if Snapkeep has only one. Then nobody has to choose it, or filter by it. */
export function useOnlyDatacenter(): DatacenterChoice | null {
  const [only, other] = useQuery(datacentersQuery).data?.datacenters ?? [];
  return other === undefined ? toDatacenterChoice(only ?? null) : null;
}

/** One datacenter or all. With only one, it is hidden, unless the saved scope is narrower. */
export function DatacenterScopeSelect(props: Omit<Props, "none">) {
  const [wasNarrower] = useState(props.value !== null);
  const isHidden = useOnlyDatacenter() !== null && !wasNarrower && props.value === null;
  return isHidden ? null : <DatacenterSelect {...props} none="All datacenters" />;
}

/** The list with which every form chooses a datacenter. Each is shown with its leader or problem. */
export function DatacenterSelect({
  label,
  value,
  onChange,
  none,
  except,
  description,
  disabled = false,
}: Props) {
  const datacenters = useQuery(datacentersQuery).data?.datacenters ?? [];
  const chosenKey = value === null ? "" : toScopeKey(value);
  const chosen = datacenters.find((dc) => toScopeKey(dc) === chosenKey);
  const options: ListOption[] = [
    ...(none === undefined ? [] : [{ value: "", label: none }]),
    ...datacenters
      .filter((dc) => except === undefined || toScopeKey(dc) !== toScopeKey(except))
      .map((dc) => ({
        value: toScopeKey(dc),
        label: formatDatacenterLabel(dc),
        hint: <LeaderText health={dc} />,
      })),
  ];
  const popupRole = needsSearchField(options) ? "dialog" : "listbox";
  const selectDatacenterByKey = (key: string) => {
    const dc = datacenters.find((other) => toScopeKey(other) === key);
    onChange(dc === undefined ? null : { clusterId: dc.clusterId, datacenter: dc.datacenter });
  };

  const button = (
    <InputBase
      component="button"
      type="button"
      pointer
      label={
        <>
          {label}
          {none !== undefined && <OptionalMark />}
        </>
      }
      description={description}
      disabled={disabled}
      rightSection={<IconChevronDown size={14} aria-hidden />}
      rightSectionPointerEvents="none"
    >
      {value === null ? (
        <span className="t3">{none ?? "Select a datacenter"}</span>
      ) : (
        <span className="row between">
          <DatacenterLabel dc={value} className="med" />
          {chosen !== undefined && <LeaderText health={chosen} />}
        </span>
      )}
    </InputBase>
  );
  return (
    <Popup button={button} role={popupRole} label={label}>
      {(close) => (
        <OptionList
          label={label}
          role="listbox"
          options={options}
          value={chosenKey}
          close={close}
          onPick={selectDatacenterByKey}
        />
      )}
    </Popup>
  );
}
