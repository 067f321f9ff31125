"use client";

import { DatacenterSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import css from "./compare.module.css";

type Props = { label: string; value: Datacenter | null; onChange: (dc: Datacenter) => void };

/** The choice of a datacenter in the line of the sides. */
export function DatacenterField({ onChange, ...field }: Props) {
  return (
    <div className={css.field}>
      <DatacenterSelect {...field} onChange={(dc) => dc !== null && onChange(dc)} />
    </div>
  );
}
