"use client";

import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";
import { useClusterForTokenChange } from "./use-token-cluster.ts";

type Props = { clusterId: string | null; isOn: boolean; onChange: (isOn: boolean) => void };

/** The choice to keep a typed token. Only users who can change the cluster's token in the console get it. */
export function SaveTokenCheckbox({ clusterId, isOn, onChange }: Props) {
  const { cluster, maySaveToken } = useClusterForTokenChange(clusterId);
  if (!maySaveToken) return null;
  return (
    <PlainCheckbox checked={isOn} onToggle={(event) => onChange(event.currentTarget.checked)}>
      Save it as the token of {cluster?.name} if Consul rejects the current token
    </PlainCheckbox>
  );
}
