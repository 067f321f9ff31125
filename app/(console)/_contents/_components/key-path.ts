// Keys are bytes, and a keyId is their base64url. A key's parent folders are computed from its bytes.

const slash = 0x2f;
/** Each open folder is a request, and a key can have thousands above it. */
const ancestorsMax = 64;

/** The keyIds of the folders above a key, outermost first, without the key itself. */
export function listAncestorFolderIds(keyId: string): string[] {
  // A partition and a namespace can follow the key.
  const bytes = decodeKeyIdToBytes(keyId.split(".")[0] ?? "");
  const ancestors: string[] = [];
  for (const [at, byte] of bytes.entries()) {
    if (ancestors.length === ancestorsMax) break;
    if (byte === slash && at < bytes.length - 1) ancestors.push(toKeyId(bytes.subarray(0, at + 1)));
  }
  return ancestors;
}

/** The folders to open so that a folder's contents are visible: its parents and itself. */
export function listFoldersToOpen(folderId: string): string[] {
  return folderId === "" ? [] : [...listAncestorFolderIds(folderId), folderId];
}

function decodeKeyIdToBytes(keyId: string): Uint8Array {
  try {
    const binary = atob(keyId.replaceAll("-", "+").replaceAll("_", "/"));
    return Uint8Array.from(binary, (character) => character.charCodeAt(0));
  } catch {
    // An invalid link opens nothing.
    return new Uint8Array();
  }
}

function toKeyId(bytes: Uint8Array): string {
  let binary = "";
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}
