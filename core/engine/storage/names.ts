// Without zod, because the browser imports this file.

export const destinationKinds = ["folder", "s3", "azure"] as const;
export type DestinationKind = (typeof destinationKinds)[number];

/** The start of all names in a bucket or container, unless the destination has another one. */
export const defaultPrefix = "snapkeep/";

/** The names of the AWS command line. */
export const addressingStyles = ["auto", "virtual", "path"] as const;

/** The permissions that a SAS needs, by the service's letters. */
export const azureSasPermissions = [
  { letter: "r", word: "read" },
  { letter: "w", word: "write" },
  { letter: "d", word: "delete" },
  { letter: "l", word: "list" },
] as const;

/** The role that gives an identity the same permissions. */
export const azureRole = "Storage Blob Data Contributor";
