import { randomUUID } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { hostname } from "node:os";
import path from "node:path";
import { z } from "zod";
import { nullIfMissing } from "#core/kernel/files/missing-file.ts";
import { inheritFolderOwner, makePrivateFolder } from "#core/kernel/files/owner.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { AuditStore } from "../store.ts";

const idName = "folder-id";
const foldersKey = "audit.folders";

/** The folder of each host, and the archive files that each folder has had, by their first entry. */
const foldersSchema = z.object({
  hosts: z.record(z.string(), z.string()),
  archives: z.record(z.string(), z.array(z.number())),
});
const storedFolders = defineStoredJson("the list of audit folders", foldersSchema);
type FolderRegister = z.infer<typeof foldersSchema>;

export type FolderFiles = ReturnType<typeof createFolderFiles>;

/**
 * Tells a file that was deleted from one that another host has. With PostgreSQL, the hosts of a log share its folder, or each has its own.
 * So a folder must have what it once had, and nothing else. The folder contains its ID. The database stores it, too, so that an emptied folder
 * isn't taken for a new one. With SQLite, there is one folder, which must have every file.
 */
export function createFolderFiles({
  store,
  folder,
  host = hostname(),
}: {
  store: AuditStore;
  folder: string;
  host?: string;
}) {
  const isOnlyFolder = store.dialect.database === "sqlite";
  let folderIdPromise: Promise<string> | null = null;

  async function readRegister(): Promise<FolderRegister | null> {
    const text = await store.readSetting(foldersKey);
    return text === null ? null : storedFolders.read(text);
  }
  const saveFolderRegister = (register: FolderRegister) =>
    store.putSetting(foldersKey, JSON.stringify(register));

  async function readOrRegisterFolderId(): Promise<string> {
    const file = path.join(folder, idName);
    const before = await readRegister();
    const idInFile = (await readFile(file, "utf8").catch(nullIfMissing))?.trim() ?? "";
    const id = idInFile || before?.hosts[host] || randomUUID();
    if (idInFile === "") {
      await makePrivateFolder(folder);
      await writeFile(file, `${id}\n`, { mode: 0o600 });
      inheritFolderOwner(file);
    }
    if (before?.hosts[host] === id) return id;
    // The first folder that the database knows has all files from before. They came from SQLite together.
    const archives = before?.archives ?? {
      [id]: (await store.listSegments()).map((segment) => segment.firstEntry),
    };
    await saveFolderRegister({ hosts: { ...before?.hosts, [host]: id }, archives });
    if (before === null) await store.renameSettings("audit.anchors:", `:${id}`);
    return id;
  }
  const loadFolderId = () => {
    folderIdPromise ??= readOrRegisterFolderId().catch((error: unknown) => {
      folderIdPromise = null;
      throw error;
    });
    return folderIdPromise;
  };

  return {
    /** The key of a setting about a file of this folder. */
    resolveSettingKey: async (key: string): Promise<string> =>
      isOnlyFolder ? key : `${key}:${await loadFolderId()}`,
    /** Whether the archive file with this first entry must be in the folder. */
    async hadArchive(firstEntry: number): Promise<boolean> {
      if (isOnlyFolder) return true;
      const id = await loadFolderId();
      return (await readRegister())?.archives[id]?.includes(firstEntry) ?? false;
    },
    async noteArchives(firstEntries: readonly number[]): Promise<void> {
      if (isOnlyFolder || firstEntries.length === 0) return;
      const id = await loadFolderId();
      const { hosts, archives } = (await readRegister()) ?? { hosts: { [host]: id }, archives: {} };
      const knownEntries = archives[id] ?? [];
      const mergedEntries = [...new Set([...knownEntries, ...firstEntries])];
      if (mergedEntries.length > knownEntries.length)
        await saveFolderRegister({ hosts, archives: { ...archives, [id]: mergedEntries } });
    },
  };
}
