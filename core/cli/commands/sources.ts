import { valued } from "./definition.ts";

export const serverFlags = {
  address: valued("URL", "the address of Snapkeep (default SNAPKEEP_ADDR, else the server on this host)"),
  "token-file": valued("FILE", "a file with Snapkeep's API token (default: the token in SNAPKEEP_TOKEN)"),
} as const;

export const latestFlags = {
  cluster: valued("NAME", "with latest: needed if several clusters have the datacenter"),
  datacenter: valued("NAME", "with latest: needed if there are several datacenters"),
} as const;

export const folderFlags = {
  "recovery-key": valued("FILE", "the recovery kit, to read encrypted copies"),
  in: valued("FOLDER", "with latest: search this folder instead of asking the server"),
} as const;

/** The flags that say where a command finds an archive. */
export const sourceFlags = { ...folderFlags, ...latestFlags, ...serverFlags } as const;
