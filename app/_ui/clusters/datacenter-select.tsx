"use client";

import { InputBase } from "@mantine/core";
import { IconChevronDown, IconServer } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useId, useRef } from "react";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import { keyOf } from "#core/kernel/permission.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { Optional } from "../controls/optional.tsx";
import popup from "../popups/popup.module.css";
import { Popup } from "../popups/popup.tsx";
import classes from "./datacenter-select.module.css";
import { LeaderText } from "./leader-text.tsx";

export type DatacenterChoice = { clusterId: string; datacenter: string };

/** The choice of a saved setting; null: every datacenter. */
export const choiceOf = (
  saved: { clusterId: string | null; datacenter: string | null } | null,
): DatacenterChoice | null =>
  saved === null || saved.clusterId === null || saved.datacenter === null
    ? null
    : { clusterId: saved.clusterId, datacenter: saved.datacenter };

type Props = {
  label: string;
  value: DatacenterChoice | null;
  onChange: (value: DatacenterChoice | null) => void;
  /** Choosing none is an answer too. */
  optional?: boolean;
  description?: ReactNode;
  disabled?: boolean;
};

/** Selects a datacenter of a known cluster. Each is shown with its leader or problem. */
export function DatacenterSelect({ label, value, onChange, optional = false, description, disabled }: Props) {
  const { data } = useQuery(datacentersQuery);
  const id = useId();
  const anchor = useRef<HTMLButtonElement>(null);
  const all = data?.datacenters ?? [];
  const chosen = value === null ? undefined : all.find((one) => keyOf(one) === keyOf(value));

  return (
    <>
      <InputBase
        ref={anchor}
        component="button"
        type="button"
        pointer
        label={
          <>
            {label}
            {optional && <Optional />}
          </>
        }
        description={description}
        disabled={disabled ?? false}
        rightSection={<IconChevronDown size={14} aria-hidden />}
        rightSectionPointerEvents="none"
        aria-haspopup="listbox"
        popoverTarget={id}
      >
        {chosen ? (
          <DatacenterLine one={chosen} />
        ) : (
          <span className="t3">
            {value?.datacenter ?? (optional ? "Not specified" : "Select a datacenter")}
          </span>
        )}
      </InputBase>
      <Popup id={id} anchor={anchor} role="listbox" label={label}>
        {(close) => {
          const choose = (next: DatacenterChoice | null) => {
            close();
            onChange(next);
          };
          return (
            <>
              {optional && (
                <Choice chosen={chosen === undefined} onChoose={() => choose(null)}>
                  <span className="t2">Not specified</span>
                </Choice>
              )}
              {all.map((one) => (
                <Choice
                  key={keyOf(one)}
                  chosen={one === chosen}
                  onChoose={() => choose({ clusterId: one.clusterId, datacenter: one.datacenter })}
                >
                  <DatacenterLine one={one} />
                </Choice>
              ))}
              {all.length === 0 && <p className={popup.note}>No datacenters found yet</p>}
            </>
          );
        }}
      </Popup>
    </>
  );
}

type ChoiceProps = { chosen: boolean; onChoose: () => void; children: ReactNode };

function Choice({ chosen, onChoose, children }: ChoiceProps) {
  return (
    <button
      type="button"
      role="option"
      aria-selected={chosen}
      className={popup.item}
      data-popup-item
      // Esc closes the list, not the dialog.
      data-mantine-stop-propagation="true"
      data-autofocus={chosen || undefined}
      onClick={onChoose}
    >
      {children}
    </button>
  );
}

function DatacenterLine({ one }: { one: DatacenterHealth }) {
  return (
    <span className={classes.line}>
      <IconServer aria-hidden className="t3" />
      <span className="trunc">
        <b className="med">{one.datacenter}</b> <span className="t3">{one.clusterName}</span>
      </span>
      <span className="grow" />
      <LeaderText one={one} />
    </span>
  );
}
