import { Switch } from "@mantine/core";
import { azureRole } from "#core/engine/storage/names.ts";
import { AzureRights } from "./azure-rights.tsx";

type Props = { typed: Record<string, string>; onChange: (typed: Record<string, string>) => void };

/** The choice between a key and the host's identity, with the permissions that each needs. */
export function AzureSignIn({ typed, onChange }: Props) {
  const usesIdentity = typed.signIn === "identity";
  return (
    <>
      <Switch
        label="Use the identity of the Snapkeep host"
        description={`Snapkeep won't store a key. The host's managed identity, workload identity or service principal needs the role ${azureRole}.`}
        checked={usesIdentity}
        onChange={() => onChange({ ...typed, key: "", signIn: usesIdentity ? "key" : "identity" })}
      />
      {!usesIdentity && <AzureRights typed={typed} />}
    </>
  );
}
