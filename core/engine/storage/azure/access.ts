/** The texts that a user typed or pasted, in any of the fields. */
type AzureAccessInput = { account: string; container: string; key: string };
export type AzureAccess = {
  /** The URL of the account's blobs, without a trailing slash. */
  endpoint: string;
  /** Empty if a custom address doesn't contain it and a SAS doesn't need it. */
  account: string;
  container: string;
  accountKey: string;
  sas: string;
};
type AccessProblem = { field: keyof AzureAccessInput; problem: string };

const emptyAccess: AzureAccess = { endpoint: "", account: "", container: "", accountKey: "", sas: "" };
const isConnectionString = /(?:^|;)(?:AccountName|BlobEndpoint|SharedAccessSignature)=/i;
/** 64 bytes in base64. */
const isAccountKey = /^[A-Za-z0-9+/]{86}==$/;
const isSas = /(?:^|[?&])sig=/;
const isAccount = /^[a-z0-9]{3,24}$/;
const isContainer = /^(?:[a-z0-9](?:-?[a-z0-9]){2,62}|\$root)$/;

/**
 * Reads an account from its name, its address, a SAS with its address, or a connection string, in any of the fields,
 * because the Azure portal shows all of them side by side.
 */
export function parseAzureAccess(
  typed: AzureAccessInput & { signIn?: "key" | "identity" },
): AzureAccess | AccessProblem {
  const fields = ["key", "account", "container"] as const;
  let merged = emptyAccess;
  for (const field of fields) {
    const text = typed[field].replace(/\s+/g, "");
    const parsed = text === "" ? emptyAccess : parseAccessField(field, text);
    if ("problem" in parsed) return parsed;
    for (const name of ["account", "container", "endpoint"] as const) {
      if (parsed[name] !== "" && merged[name] !== "" && parsed[name] !== merged[name])
        return { field, problem: `Conflicting values: ${merged[name]} and ${parsed[name]}` };
    }
    merged = merge(merged, parsed);
  }
  return completeAccess(merged, typed.signIn === "identity");
}

/** How `azure://` addresses name an account: by its host, unless it is in the public cloud or in the endpoint's path. */
export function formatAccountForAddress({ account, endpoint }: AzureAccess): string {
  const { host, pathname } = new URL(endpoint);
  return pathname !== "/" || host === `${account}.blob.core.windows.net` ? account : host;
}

const merge = (first: AzureAccess, second: AzureAccess): AzureAccess => ({
  endpoint: first.endpoint || second.endpoint,
  account: first.account || second.account,
  container: first.container || second.container,
  accountKey: first.accountKey || second.accountKey,
  sas: first.sas || second.sas,
});

function completeAccess(merged: AzureAccess, usesIdentity: boolean): AzureAccess | AccessProblem {
  const { account, container, accountKey, sas } = merged;
  if (account === "" && merged.endpoint === "")
    return { field: "account", problem: "Enter the name of the storage account" };
  if (container === "") return { field: "container", problem: "Enter a container" };
  const access = { ...merged, endpoint: merged.endpoint || `https://${account}.blob.core.windows.net` };
  const hasKey = accountKey !== "" || sas !== "";
  if (usesIdentity)
    return hasKey ? { field: "key", problem: "Use either a key or the host's identity" } : access;
  if (!hasKey) return { field: "key", problem: "Enter an account key, a SAS token or a connection string" };
  if (account === "" && sas === "")
    return {
      field: "key",
      problem: "The address doesn't contain the account name. Enter a connection string",
    };
  if (accountKey === "" && new URLSearchParams(sas).get("sr") === "b")
    return { field: "key", problem: "This SAS is for a single blob. Create one for the container" };
  return access;
}

function parseAccessField(field: keyof AzureAccessInput, text: string): AzureAccess | AccessProblem {
  if (isConnectionString.test(text)) return parseConnectionString(field, text);
  if (text.includes("://")) return parseAccessUrl(field, text);
  if (isSas.test(text)) return { ...emptyAccess, sas: text.replace(/^\?/, "") };
  if (isAccountKey.test(text)) return { ...emptyAccess, accountKey: text };
  if (field === "key")
    return {
      field,
      problem: "This isn't an account key (88 characters ending in ==), a SAS token or a connection string",
    };
  if (field === "account" && text.includes(".")) return parseAccessUrl(field, `https://${text}`);
  const name = text.toLowerCase();
  if (field === "account")
    return isAccount.test(name)
      ? { ...emptyAccess, account: name }
      : { field, problem: "Account names have 3 to 24 letters and digits" };
  return isContainer.test(name)
    ? { ...emptyAccess, container: name }
    : { field, problem: "Container names have 3 to 63 letters, digits and single dashes" };
}

/** `https://ACCOUNT.blob.core.windows.net/CONTAINER?SAS`, or a custom address. */
function parseAccessUrl(field: keyof AzureAccessInput, text: string): AzureAccess | AccessProblem {
  if (!URL.canParse(text)) return { field, problem: "This isn't a valid URL" };
  const url = new URL(text);
  const path = url.pathname.split("/").filter((part) => part !== "");
  const sas = isSas.test(url.search) ? url.search.slice(1) : "";
  // The portal also shows the address for Data Lake, which uses another protocol.
  const [, account = "", domain = ""] = /^([a-z0-9]+)\.(?:blob|dfs)\.(.+)$/.exec(url.hostname) ?? [];
  // Emulators and servers in a private network have the account in the path.
  const isInPath = account === "" && (/^[\d.]+$|^\[/.test(url.hostname) || !url.hostname.includes("."));
  const inPath = isInPath ? (path.shift() ?? "") : "";
  if (isInPath && inPath === "") return { field, problem: "The address is missing the account name" };
  const [container = "", ...rest] = path;
  if (rest.length > 0) return { field, problem: `Enter ${rest.join("/")}/ in the Prefix field` };
  const origin = account === "" ? url.origin : `${url.protocol}//${account}.blob.${domain}`;
  const endpoint = isInPath ? `${origin}/${inPath}` : origin;
  return { ...emptyAccess, endpoint, account: account || inPath, container: container.toLowerCase(), sas };
}

function parseConnectionString(field: keyof AzureAccessInput, text: string): AzureAccess | AccessProblem {
  const parts = new Map(
    text.split(";").map((part) => {
      const at = part.indexOf("=");
      return [part.slice(0, at).toLowerCase(), part.slice(at + 1)];
    }),
  );
  const account = (parts.get("accountname") ?? "").toLowerCase();
  const protocol = parts.get("defaultendpointsprotocol") ?? "https";
  const suffix = parts.get("endpointsuffix") ?? "core.windows.net";
  const address =
    parts.get("blobendpoint") ?? (account === "" ? null : `${protocol}://${account}.blob.${suffix}`);
  if (address === null)
    return { field, problem: "This connection string doesn't contain a blob storage account" };
  const parsed = parseAccessUrl(field, address);
  if ("problem" in parsed) return parsed;
  const accountKey = parts.get("accountkey") ?? "";
  const sas = (parts.get("sharedaccesssignature") ?? "").replace(/^\?/, "");
  return { ...parsed, account: account || parsed.account, accountKey, sas };
}
