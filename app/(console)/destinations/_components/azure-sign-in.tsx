import { Switch } from "@mantine/core";
import { azureRole, azureSasPermissions } from "#core/engine/storage/names.ts";
import { formatAndList } from "#core/kernel/text/format-text.ts";
import { RequiredPermissions } from "./key-policy.tsx";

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

const yearMs = 365 * 86_400_000;

/** Recommends a SAS for one container, because an account key opens the whole account. */
function AzureRights({ typed }: { typed: { account?: string; container?: string } }) {
  const { account = "", container = "" } = typed;
  const words = azureSasPermissions.map(({ word }) => word);
  const letters = azureSasPermissions.map(({ letter }) => letter).join("");
  const end = new Date(Date.now() + yearMs).toISOString().slice(0, 10);
  const command = [
    "az storage container generate-sas",
    `--account-name ${account || "ACCOUNT"} --name ${container || "CONTAINER"}`,
    `--permissions ${letters} --https-only --expiry ${end} --output tsv`,
  ].join(" \\\n  ");
  return (
    <RequiredPermissions text={command} copy="Copy command">
      <p className="t3">
        Use a SAS for the container with permission to {formatAndList(words)}. An account key gives full
        access to the whole storage account.
      </p>
    </RequiredPermissions>
  );
}
