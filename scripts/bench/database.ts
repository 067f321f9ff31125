import { linkSync } from "node:fs";
import path from "node:path";
import Sqlite from "better-sqlite3";
import type { BenchStage } from "./stage.ts";

/** The database of a running server, for writing a history that would take too long to play. */
export function openStageDatabase(stage: BenchStage): Sqlite.Database & Disposable {
  const db = new Sqlite(path.join(stage.data, "snapkeep.db"));
  return Object.assign(db, { [Symbol.dispose]: () => void db.close() });
}

export const formatStoredTime = (atMs: number): string => new Date(atMs).toISOString().replace("Z", "+00:00");

/** Gives a copied row the files of its model. */
export function linkSnapshotFiles(stage: BenchStage, modelId: string, id: string): void {
  const getFile = (name: string) => path.join(stage.data, "archives", name);
  for (const ending of ["snap", "contents"])
    linkSync(getFile(`${modelId}.${ending}`), getFile(`${id}.${ending}`));
}
