import { defineValueFlag } from "./definition.ts";

export const serverFlags = {
  address: defineValueFlag(
    "URL",
    "the address of Snapkeep (default SNAPKEEP_ADDR, else the server on this host)",
  ),
  "token-file": defineValueFlag(
    "FILE",
    "a file with Snapkeep's API token (default: the token in SNAPKEEP_TOKEN)",
  ),
} as const;

export const latestFlags = {
  cluster: defineValueFlag("NAME", "with latest: needed if several clusters have the datacenter"),
  datacenter: defineValueFlag("NAME", "with latest: needed if there are several datacenters"),
} as const;

export const folderFlags = {
  "recovery-key": defineValueFlag("FILE", "the recovery kit, to read encrypted copies"),
  in: defineValueFlag("FOLDER", "with latest: search this folder instead of asking the server"),
} as const;

/** The flags that say where a command finds an archive. */
export const sourceFlags = { ...folderFlags, ...latestFlags, ...serverFlags } as const;
