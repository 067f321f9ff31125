"use client";
import { Switch } from "@mantine/core";
import type { ClusterView } from "#core/platform/clusters/contract.ts";

type Policy = ClusterView["restoreApproval"];
type Props = { value: Policy; onChange: (value: Policy) => void };

/** A restore replaces the data of the whole cluster, so a second user can be required. */
export function ApprovalField({ value, onChange }: Props) {
  return (
    <Switch
      label="Require approval for restores"
      description="Someone else must approve a restore within one hour before anything is sent to Consul. Turning this off or weakening the cluster's protection also needs approval."
      checked={value === "second-person"}
      onChange={(event) => onChange(event.currentTarget.checked ? "second-person" : "none")}
    />
  );
}
