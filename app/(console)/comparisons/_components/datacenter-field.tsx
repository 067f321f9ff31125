"use client";

import { DatacenterSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { UpdateCompareParams } from "../_lib/params.ts";
import css from "./compare.module.css";
import type { ComparisonState } from "./use-comparison.ts";

type Props = { label: string; value: Datacenter | null; onChange: (dc: Datacenter) => void };

/** The choice of a datacenter in the line of the sides. */
export function DatacenterField({ onChange, ...field }: Props) {
  return (
    <div className={css.field}>
      <DatacenterSelect {...field} onChange={(dc) => dc !== null && onChange(dc)} />
    </div>
  );
}

/** For a snapshot without a cluster: the datacenter to compare it with. */
export function LiveDatacenterField({
  state,
  onChange,
}: {
  state: ComparisonState;
  onChange: UpdateCompareParams;
}) {
  return (
    <DatacenterField
      label="Live datacenter"
      value={state.liveDc}
      onChange={({ clusterId, datacenter }) =>
        onChange({ cluster: clusterId, datacenter, id: null, key: null }, "push")
      }
    />
  );
}
